import { type FocusEvent, useEffect, useRef } from 'react'

const listEditLinks = () => [...document.querySelectorAll<HTMLElement>('[data-edits-topic]')]

/**
 * A topic's form takes the focus with it when it closes. This gives it to the Edit link in that place, since a renamed topic
 * has a new one. Returns the listener for `focus`.
 */
export function useFocusAfterForm(): (event: FocusEvent) => void {
  const last = useRef<{ form: Element; at: number }>(null)

  useEffect(() => {
    if (!last.current || last.current.form.isConnected) return

    if (document.activeElement === document.body) listEditLinks()[last.current.at]?.focus()
    last.current = null
  })

  return ({ target }) => {
    const form = target.closest('.notes-topic form')
    last.current = form && { form, at: listEditLinks().findIndex((link) => form.parentElement?.contains(link)) }
  }
}
