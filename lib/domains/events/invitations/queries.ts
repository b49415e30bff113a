import type { TopicTeaser } from '#domains/events/mail-parts/mail'
import { mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { findEvent } from '#domains/events/store'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { isId } from '#lib/ids'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { announcementMail } from './mail.ts'
import { checkMayAnnounceEvent } from './rules.ts'
import {
  countAnnouncementRecipients,
  countUnsentAnnouncementMails,
  findAnnouncement,
  listUnannouncedEvents,
  type UnsentCounts,
} from './store.ts'
import {
  countInvitees,
  type InvitationAnswer,
  type InviteeCounts,
  type InviteesPage,
  listByAnswer,
} from './store-invitees.ts'
import { readMailTopics } from './topics.ts'

export type AnnouncementState =
  /** Not announced yet. `recipients` subscribers would get the email, automatically at `sendsAt` if that is set. */
  | { state: 'open'; recipients: number; sendsAt?: Date | undefined; held?: true }
  /** The event was announced. `mailed` counts the emails so far, also unsent ones; `late`, the subscribers who can still be invited. */
  | ({ state: 'sent'; at: Date; mailed: number; finished: boolean; late: number } & UnsentCounts)
  /** The event cannot be announced, because it is a draft, canceled or over. */
  | { state: 'closed'; reason: string }

/** The state of an event's announcement. Null for everyone but organizers. */
export async function getAnnouncementState(
  actor: Actor,
  event: Pick<Event, 'id' | 'status' | 'overAt' | 'inviteHeld'>,
): Promise<AnnouncementState | null> {
  if (!mayEditEvents(actor)) return null
  const sent = await findAnnouncement(event.id)
  const possible = checkMayAnnounceEvent(event, new Date())
  const recipients = possible.ok ? await countAnnouncementRecipients(db(), event.id) : 0
  if (sent) {
    const finished = sent.finishedAt !== null
    const unsent = await countUnsentAnnouncementMails(event.id)
    return {
      state: 'sent',
      at: sent.createdAt,
      mailed: sent.mailed,
      ...unsent,
      finished,
      late: finished ? recipients : 0,
    }
  }
  if (!possible.ok) return { state: 'closed', reason: possible.failure.message }
  const [waiting] = await listUnannouncedEvents(db(), { eventId: event.id })
  return { state: 'open', recipients, sendsAt: waiting?.sendsAt ?? undefined, ...(event.inviteHeld && { held: true }) }
}

/** A preview of the announcement and its state, for organizers. `topics` has the hashes of the topics shown. */
export async function getAnnouncement(
  actor: Actor,
  id: string,
  teaser: TopicTeaser,
): Promise<Result<{ event: Event; announcement: AnnouncementState; mail: RenderedMail; topics: string }>> {
  if (!mayEditEvents(actor)) return organizersOnly(t('Only organizers can email subscribers.'))
  const event = isId(id) ? await findEvent(id) : null
  const announcement = event && (await getAnnouncementState(actor, event))
  if (!event || !announcement) return noSuchEvent()

  const { blocks, lastTime, preview } = await readMailTopics(event, teaser)
  const isDone = announcement.state === 'sent' && announcement.late === 0
  const shown = isDone ? { blocks, hashes: event.inviteTopics } : preview

  const mail = await announcementMail(event, null, [...shown.blocks, ...lastTime])
  return ok({ event, announcement, mail, topics: shown.hashes })
}

export type TopicsToAccept = { newTitles: string[]; hashes: string }

/** The topics that emails leave out until an organizer accepts them. Null if there are none, and for everyone else. */
export async function getTopicsToAccept(actor: Actor, id: string, teaser: TopicTeaser): Promise<TopicsToAccept | null> {
  const event = mayEditEvents(actor) && isId(id) ? await findEvent(id) : null
  if (event?.status !== 'published' || event.startsAt <= new Date()) return null

  const { newTitles, hashes } = (await readMailTopics(event, teaser)).preview
  return newTitles.length > 0 ? { newTitles, hashes } : null
}

/** How many people were invited, how many can't make it, and how many haven't answered. Null for everyone but organizers. */
export async function getInviteeCounts(actor: Actor, eventId: string): Promise<InviteeCounts | null> {
  return mayEditEvents(actor) ? countInvitees(db(), eventId) : null
}

export type { InvitationAnswer, InviteeCounts, InviteesPage }

/** A page of those who can't make it, or who haven't answered. Null for everyone but organizers. */
export async function getInvitees(
  actor: Actor,
  eventId: string,
  answer: InvitationAnswer,
  query = { search: '', page: 1 },
): Promise<InviteesPage | null> {
  return mayEditEvents(actor) ? listByAnswer(db(), eventId, answer, query) : null
}
