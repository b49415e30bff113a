import type { PlainPage } from './plain-page.ts'

/**
 * Chooses who reads a draft, and sends its review. The button has three labels, of which CSS shows the one for the choice. Over
 * HTTP any of them matches in any state, so only a browser can test which is shown.
 */
export function decide(page: PlainPage, readers: string): Promise<void> {
  page.check(readers)
  return page.press('Publish or share')
}
