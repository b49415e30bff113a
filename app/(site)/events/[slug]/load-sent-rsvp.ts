import type { RsvpCodeView } from '#components/events/rsvp/rsvp-sent-notice.tsx'
import { getRsvpCodeState } from '#domains/events/rsvp/code'
import { getSentRsvpForm } from '#domains/events/rsvp/sent-form'
import { fieldValuesOf } from '#domains/events/rsvp/view-sent-form'
import type { EventPageView } from '#domains/events/view'
import { type Actor, isOwnEmail } from '#lib/auth/actor'
import { hasCodeCookie } from '#lib/http/code-cookie'
import { currentBrowserHash, currentCookies, currentFormDraft } from '#lib/http/current-request'
import type { Draft } from '#lib/http/form-drafts'

// What an event's page shows to the browser that has sent its RSVP form.

type Visit = {
  actor: Actor
  query: { sent?: string | string[] | undefined; draft?: string | string[] | undefined }
  /** Whether the RSVP card has something else to show, such as a remembered seat, or a form with its values. */
  hasOtherContent: boolean
}

/** The code's step, if the page shows it: right after the form, or on a later visit until the right code or its end. */
export async function loadCodeStep(event: EventPageView, visit: Visit): Promise<RsvpCodeView | null> {
  const { actor, query, hasOtherContent } = visit
  const followsForm = query.sent === '1'
  const isLaterVisit = !query.sent && !hasOtherContent && hasCodeCookie(await currentCookies(), event.id)
  if (!followsForm && !isLaterVisit) return null

  const code = await loadCode(event.id, query.draft)
  if (actor.kind === 'member') return code && isOwnOpenCode(actor, event, code) ? code : null

  return followsForm || code?.state === 'open' ? code : null
}

/** For someone who has signed in since the form. Their own button would lose what they typed into it. */
function isOwnOpenCode(actor: Actor, event: EventPageView, { state, form }: RsvpCodeView): boolean {
  return state === 'open' && !event.mine && form !== null && isOwnEmail(actor, form.email)
}

/** Null if this browser never had a code for the event. */
async function loadCode(eventId: string, draftId: Visit['query']['draft']): Promise<RsvpCodeView | null> {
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
