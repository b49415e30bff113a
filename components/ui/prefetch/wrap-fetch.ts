import { sendServerAction } from '#components/ui/form/survive-lost-answer.ts'
import type { PrefetchedPages } from './prefetched-pages.ts'

/**
 * The one wrapper of `fetch`, which Next's router and server actions use too. A read is answered from `pages`, if they
 * have it. Any other request is a change: `onChange` hears when it is sent, and when it ends. A form's server action
 * also survives a lost answer here. Returns a function that removes the wrapper.
 */
export function wrapFetch(onChange: (request?: Promise<unknown>) => void, pages?: PrefetchedPages): () => void {
  const plainFetch = window.fetch

  const read: typeof fetch = (input, init) => {
    const prefetched = input instanceof URL ? pages?.take(input) : null
    if (!prefetched) return plainFetch(input, init)

    return prefetched.then((answer) => answer ?? plainFetch(input, init))
  }

  const change: typeof fetch = (input, init) => {
    const request = plainFetch(input, init).finally(onChange)
    onChange(request)
    return request
  }

  window.fetch = (input, init) => {
    const method = init?.method ?? (input instanceof Request ? input.method : 'GET')
    if (['GET', 'HEAD'].includes(method.toUpperCase())) return read(input, init)

    if (!new Headers(init?.headers).has('next-action')) return change(input, init)

    return sendServerAction((signal) => change(input, { ...init, signal }), init?.body)
  }

  return () => {
    window.fetch = plainFetch
  }
}
