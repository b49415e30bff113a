'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

// Only the form that saved an invitation's seat gets its cookie. If that answer is lost, Back loads the page without the
// form, so the tab keeps the form's id.

// Not translated: a storage key.
const storageKeyOf = (eventId: string) => draftKey('guest', `seat form ${eventId}`)

/** The id of the form that saves a seat. The tab keeps it once the form is sent. */
export function SeatFormId({ eventId, id }: { eventId: string; id: string }): ReactNode {
  const field = useRef<HTMLInputElement>(null)

  useEffect(() => {
    const stop = new AbortController()
    field.current?.form?.addEventListener('submit', () => storeTabDraft(storageKeyOf(eventId), id), stop)
    return () => stop.abort()
  }, [eventId, id])

  return <input ref={field} type="hidden" name="formId" value={id} />
}

type Props = { eventId: string; action: string; hasSeat: boolean }

/** Repeats this tab's press, once, if the seat exists but the browser doesn't have it. That changes no RSVP. */
export function RepeatLostSeatForm({ eventId, action, hasSeat }: Props): ReactNode {
  const field = useRef<HTMLInputElement>(null)

  useEffect(() => {
    const id = readTabDraft(storageKeyOf(eventId))
    storeTabDraft(storageKeyOf(eventId), '')
    if (!id || hasSeat || !field.current) return

    field.current.value = id
    field.current.form?.submit()
  }, [eventId, hasSeat])

  return (
    <form method="post" action={action} hidden>
      <input ref={field} type="hidden" name="formId" />
    </form>
  )
}
