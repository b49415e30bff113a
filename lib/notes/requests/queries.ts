import type { Actor } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { formatEventTime } from '#lib/date-format'
import { db, type Tx } from '#lib/db/client'
import { findNextPublishedEvent } from '#lib/events/store-feedback'
import { readMeeting } from '#lib/notes/store'
import { getSite } from '#lib/site/queries'
import { notesRequestScope } from './rules.ts'
import { type FoundRequest, findRequest, findSeriesId } from './store.ts'

/** The request behind a confirmation link. Null if the link no longer works, or its event was canceled or unpublished. */
export async function findNotesRequestByToken(tx: Tx, text: string, now: Date): Promise<FoundRequest | null> {
  const token = readToken(text)
  const request = token && (await findRequest(tx, token.id))
  if (request?.event.status !== 'published') return null
  return token && checkToken(token, notesRequestScope(request), now) === 'good' ? request : null
}

/** What the page of a confirmation link shows. */
export type NotesLink = {
  email: string
  subscribe: boolean
  confirmed: boolean
  event: { slug: string; title: string }
  published: boolean
}

/** The data for the page that confirms a request for notes. Null if the link no longer works. */
export async function getNotesLink(_actor: Actor, text: string): Promise<NotesLink | null> {
  const request = await findNotesRequestByToken(db(), text, new Date())
  if (!request) return null
  const { email, subscribe, confirmedAt, event } = request
  const notes = (await readMeeting(db(), { id: event.id }))?.notes
  return {
    email,
    subscribe,
    confirmed: confirmedAt !== null,
    event: { slug: event.slug, title: event.title },
    published: notes?.status === 'published',
  }
}

/** The next event after this one, with its formatted time: the next in its series, or else the site's next. */
export async function getNextDate(actor: Actor, eventId: string): Promise<{ slug: string; when: string } | null> {
  const next = await findNextPublishedEvent(db(), await findSeriesId(db(), eventId), eventId)
  if (!next) return null
  const { hourCycle } = await getSite(actor)
  return { slug: next.slug, when: formatEventTime({ ...next, hasTime: next.startTime !== null }, hourCycle) }
}
