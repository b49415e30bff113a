import { type RefObject, useEffect, useRef, useState } from 'react'

/**
 * Returns a ref for a button, and whether that button has started a native form submission, which loads a new page. The
 * state resets if the user returns with the Back button.
 */
export function useNativeSubmitPending(): [RefObject<HTMLButtonElement | null>, boolean] {
  const button = useRef<HTMLButtonElement>(null)
  const [leaving, setLeaving] = useState(false)
  useEffect(() => {
    // Listen on window, so that React handles the event first. React prevents the default for forms with an action, and
    // those are ignored here.
    const handleSubmit = (event: SubmitEvent): void => {
      const own = event.target === button.current?.form && (event.submitter ?? button.current) === button.current
      if (own && !event.defaultPrevented) setLeaving(true)
    }
    const handlePageShow = (): void => setLeaving(false)
    window.addEventListener('submit', handleSubmit)
    window.addEventListener('pageshow', handlePageShow)
    return () => {
      window.removeEventListener('submit', handleSubmit)
      window.removeEventListener('pageshow', handlePageShow)
    }
  }, [])
  return [button, leaving]
}
