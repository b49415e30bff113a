import type { Answer } from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { db } from '#lib/db/client'
import type { RsvpRequest } from '#lib/db/generated/client'
import { hourMs } from '#lib/time/lengths'
import { browserKeyOf } from './code.ts'
import { findLatestRequestOfBrowser } from './store.ts'
import type { SentRsvpForm } from './view-sent-form.ts'

/** Longer than the code works, since a late email is a reason to try again. Short, since people share computers. */
const shownForMs = hourMs

/** What this browser last sent with the event's RSVP form. A Confirm doesn't change it (rule 4). */
export async function getSentRsvpForm(eventId: string, browserHash: string | null): Promise<SentRsvpForm | null> {
  const request = browserHash && (await findLatestRequestOfBrowser(db(), eventId, browserKeyOf(browserHash)))
  if (!request || request.createdAt.getTime() <= Date.now() - shownForMs) return null

  return sentFormOf(request)
}

export function sentFormOf({ name, email, topic, mode, plusOnes, answers, subscribe }: RsvpRequest): SentRsvpForm {
  return {
    name,
    email,
    topic: topic ?? '',
    mode: mode as SeatMode | null,
    plusOnes,
    answers: answers as Answer[] | null,
    subscribe,
  }
}
