import { type RefObject, useEffect, useRef, useState } from 'react'

/** Whether the button started a form submission that loads a new page. Another submission ends that, as do Back and Stop. */
export function useNativeSubmitPending(): [RefObject<HTMLButtonElement | null>, boolean] {
  const button = useRef<HTMLButtonElement>(null)
  const [leaving, setLeaving] = useState(false)
  useEffect(() => {
    // Forms with a React action load no new page. React calls `preventDefault` for them before this window listener
    // runs.
    const handleSubmit = (event: SubmitEvent): void => {
      const own = event.target === button.current?.form && (event.submitter ?? button.current) === button.current
      if (!event.defaultPrevented) setLeaving(own)
    }
    const stop = new AbortController()
    window.addEventListener('submit', handleSubmit, stop)
    // From lib/http/second-press-script.ts.
    window.addEventListener('form-stopped', () => setLeaving(false), stop)
    return () => stop.abort()
  }, [])
  return [button, leaving]
}
