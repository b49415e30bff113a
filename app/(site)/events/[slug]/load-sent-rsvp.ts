import type { RsvpCodeView } from '#components/events/rsvp/rsvp-sent-notice.tsx'
import { getRsvpCodeState } from '#domains/events/rsvp/code'
import { getSentRsvpForm } from '#domains/events/rsvp/sent-form'
import { fieldValuesOf } from '#domains/events/rsvp/view-sent-form'
import type { EventPageView } from '#domains/events/view'
import { hasCodeCookie } from '#lib/http/code-cookie'
import { currentBrowserHash, currentCookies, currentFormDraft } from '#lib/http/current-request'
import type { Draft } from '#lib/http/form-drafts'

// What an event's page shows to the browser that has sent its RSVP form.

type Visit = {
  query: { sent?: string | string[] | undefined; draft?: string | string[] | undefined }
  /** Whether the RSVP card has something else to show: a known guest's own state, or a form with its values. */
  hasOtherContent: boolean
}

/** The code's step, if the page shows it: right after the form, or on a later visit until the right code or its end. */
export async function loadCodeStep(eventId: string, { query, hasOtherContent }: Visit): Promise<RsvpCodeView | null> {
  if (query.sent === '1') return loadCode(eventId, query.draft)
  if (query.sent || hasOtherContent || !hasCodeCookie(await currentCookies(), eventId)) return null

  const code = await loadCode(eventId)
  return code?.state === 'open' ? code : null
}

/** Null if this browser never had a code for the event. */
async function loadCode(eventId: string, draftId?: string | string[]): Promise<RsvpCodeView | null> {
  const browser = await currentBrowserHash()
  const state = await getRsvpCodeState(eventId, browser)
  if (!state) return null

  return { state, form: await getSentRsvpForm(eventId, browser), draft: await currentFormDraft('rsvp-code', draftId) }
}

/** The form as it was sent, without an error. */
export async function loadFormAsSent(event: EventPageView): Promise<Draft | null> {
  const form = await getSentRsvpForm(event.id, await currentBrowserHash())
  return form && { values: fieldValuesOf(form, event.questions), failure: null }
}
