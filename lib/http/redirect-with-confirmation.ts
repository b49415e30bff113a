import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'

/**
 * Ends a server action by redirecting to a page with `?done=`, which shows a confirmation. Refreshes first, or a second
 * action with the same confirmation would show a stale page.
 * @param part - the fragment to scroll to, such as `#webhooks`
 */
export function redirectWithConfirmation(page: string, done: string, part = ''): never {
  refresh()
  redirect(`${page}${page.includes('?') ? '&' : '?'}done=${done}${part}`)
}
