import { eventCard, eventMailSubjectOf, isOver, practiceLine } from '#domains/events/mail-parts/mail'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { meetingUrlOf, noSuchEvent } from '#domains/events/rules'
import { isPublicEvent, publishedAndUpcomingEvents } from '#domains/events/rules-status'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { addModerator, findEvent, removeModerator } from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
import { lockExistingPerson, lockPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { getSite } from '#domains/site/queries'
import { type Actor, isOrganizer, isOwnEmail } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, type Tx, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { notify } from '#lib/realtime/notify-and-listen'
import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { volunteerNotPendingError } from './rules.ts'
import { deleteModeratorVolunteerRow, holdsRole } from './store.ts'

/** Deletes the invitation of a moderator who has not signed in yet. Idempotent. */
export async function withdrawModeratorInvitation(actor: Actor, eventId: string, email: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const detail = { personId: null }
    if (await deleteModeratorInvitation(tx, eventId, email))
      await recordAuditEntry(tx, actor, { act: 'moderator-released', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/**
 * Accepts a person's invitations to moderate when they sign in by email. Signing in by an RSVP link doesn't accept
 * them, because that link may have been forwarded to someone else.
 */
export async function acceptModeratorInvitations(email: string): Promise<void> {
  await transaction(async (tx) => {
    const person = await lockExistingPerson(tx, email)
    if (!person || person.removedAt) return
    const events = await deleteInvitationsOfAddress(tx, email)
    for (const eventId of events) {
      await addModerator(tx, eventId, person.id)
      await deleteModeratorVolunteerRow(tx, eventId, person.id)
    }
    if (events.length > 0) await notify(tx, 'quorum_person', person.id)
  })
}

/**
 * Makes someone a moderator by email address, with immediate effect on open boards. Someone without an account is
 * invited, and becomes a moderator on their first sign-in.
 * @param claimed - true when accepting a volunteer; refuses if they have withdrawn meanwhile
 */
export async function assignModerator(
  actor: Actor,
  eventId: string,
  email: string,
  claimed = false,
): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const person = await lockExistingPerson(tx, email)
    if (await isBlocked(tx, email)) return wrongField('email', t('That person is blocked. Unblock them first.'))
    if (!(await lockSeats(tx, eventId))) return noSuchEvent()
    if (claimed && !(person && (await holdsRole(tx, { eventId, personId: person.id, role: 'moderator' }))))
      return volunteerNotPendingError()
    if (!person) {
      if (!(await addModeratorInvitation(tx, eventId, email))) return ok(null)
      await enqueueMail(tx, { kind: 'moderator-chosen', to: email, payload: { eventId } })
      const detail = { personId: null }
      await recordAuditEntry(tx, actor, { act: 'moderator-chosen', subject: 'event', subjectId: eventId, detail })
      return ok(null)
    }
    // Delete any invitation from before the person had an account. Otherwise it would make them a moderator again after
    // an organizer removes them.
    await deleteModeratorInvitation(tx, eventId, email)
    const isNew = await addModerator(tx, eventId, person.id)
    await deleteModeratorVolunteerRow(tx, eventId, person.id)
    if (!isNew) return ok(null)
    if (!isOwnEmail(actor, email)) await enqueueMail(tx, { kind: 'moderator-chosen', to: email, payload: { eventId } })
    await notify(tx, 'quorum_person', person.id)
    const detail = { personId: person.id }
    await recordAuditEntry(tx, actor, { act: 'moderator-chosen', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/** Removes a moderator from an event. Idempotent. */
export async function unassignModerator(actor: Actor, eventId: string, personId: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    if (!(await removeModerator(tx, eventId, personId))) return ok(null)
    if (person && !isOwnEmail(actor, person.email) && seats.now < seats.event.overAt)
      await enqueueMail(tx, { kind: 'moderator-released', to: person.email, payload: { eventId } })
    await notify(tx, 'quorum_person', personId)
    const detail = { personId }
    await recordAuditEntry(tx, actor, { act: 'moderator-released', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/** The upcoming events that the actor moderates. */
export async function getModeratedEvents(actor: Actor): Promise<ModeratedEvent[]> {
  return actor.kind === 'member' ? listModeratedEvents(actor.id) : []
}

/** The addresses of invited moderators who have not signed in yet. For organizers. */
export async function getInvitedModerators(actor: Actor, eventId: string): Promise<string[]> {
  return isOrganizer(actor) ? listInvitedModerators(eventId) : []
}

const becauseModerator = () => t('You got this email because an organizer asked you to moderate.')

/** The next steps in a moderator's email. A draft gets no links, because moderators can't see drafts. */
function moderatorInstructionBlocks(event: Event & { invited: boolean }): MailBlock[] {
  const url = env().siteUrl
  if (!isPublicEvent(event)) return [{ text: t('It isn’t published yet. We’ll email you once it is.') }]
  if (isOver(event))
    return [
      { text: t('This event is over. You can still edit its notes, and an organizer reviews them.') },
      { link: { label: t('Review the notes'), url: url + paths.organizeNotes(event.id) } },
    ]
  if (event.invited)
    return [
      {
        text: t(
          'Sign in with this email address to become its moderator. You then run its board: phases, topics, and the timer.',
        ),
      },
      { link: { label: t('Sign in to moderate'), url: url + paths.signIn(paths.board(event.slug)) } },
      practiceLine(),
    ]
  return [
    { text: t('You run its board: phases, topics, and the timer. Afterward you can edit the notes.') },
    { link: { label: t('Open the board'), url: url + paths.board(event.slug) } },
    practiceLine(),
    {
      text: t('Wondering who’ll be there?'),
      links: [{ label: t('See who’s going'), url: url + paths.organizeGuests(event.id) }],
    },
  ]
}

export const roleMails: Pick<MailTemplates, 'moderator-chosen' | 'moderator-released'> = {
  'moderator-chosen': async ({ eventId, published }, to) => {
    const event = await findModeratedEvent(eventId, to)
    if (!event || event.status === 'cancelled') return null
    const site = await getSite()
    return renderMail(
      eventMailSubjectOf(published ? t('Published') : t('You’re moderating'), event),
      site,
      [
        { text: published ? t('This event is published now.') : t('An organizer made you a moderator of this event.') },
        await eventCard(event, site, meetingUrlOf(event)),
        ...moderatorInstructionBlocks(event),
        { small: t('Can’t do it? Reply to this email, so we can ask someone else.'), asksForReply: true },
      ],
      becauseModerator(),
    )
  },
  'moderator-released': async ({ eventId }, to) => {
    const event = await findEvent(eventId)
    if (!event || (await findModeratedEvent(eventId, to))) return null
    const site = await getSite()
    return renderMail(
      eventMailSubjectOf(t('You’re no longer moderating'), event),
      site,
      [
        { text: t('You’re no longer a moderator of this event. If you have a seat, you keep it.') },
        await eventCard(event, site, false),
        { link: { label: t('See upcoming events'), url: env().siteUrl + paths.events() } },
      ],
      t('You got this email because you were a moderator of this event.'),
    )
  },
}

/** Saves an invitation to moderate an event. Returns false if this address was already invited. */
async function addModeratorInvitation(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await tx.moderatorInvitation.createMany({ data: [{ eventId, email }], skipDuplicates: true })).count === 1
}

export async function deleteModeratorInvitation(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await tx.moderatorInvitation.deleteMany({ where: { eventId, email } })).count === 1
}

/** Deletes all invitations of an address, and returns their events in id order. */
export async function deleteInvitationsOfAddress(tx: Tx, email: string): Promise<string[]> {
  const rows = await tx.moderatorInvitation.findMany({ where: { email }, orderBy: { eventId: 'asc' } })
  await tx.moderatorInvitation.deleteMany({ where: { email } })
  return rows.map(({ eventId }) => eventId)
}

async function listInvitedModerators(eventId: string): Promise<string[]> {
  const rows = await db().moderatorInvitation.findMany({ where: { eventId }, orderBy: { email: 'asc' } })
  return rows.map(({ email }) => email)
}

type ModeratedEvent = { id: string; slug: string; title: string; startsAt: Date; timeZone: string }

/** The published events that a person moderates and that are not over, soonest first. */
async function listModeratedEvents(personId: string): Promise<ModeratedEvent[]> {
  return db().event.findMany({
    where: { moderators: { some: { personId } }, ...publishedAndUpcomingEvents(new Date()) },
    select: { id: true, slug: true, title: true, startsAt: true, timeZone: true },
    orderBy: [{ startsAt: 'asc' }, { id: 'asc' }],
    take: 100,
  })
}

/** An event, if the person with this email address moderates it or is invited to. */
async function findModeratedEvent(id: string, email: string): Promise<(Event & { invited: boolean }) | null> {
  const moderates = { moderators: { some: { person: { email, removedAt: null } } } }
  const where = { id, OR: [moderates, { invited: { some: { email } } }] }
  const event = await db().event.findFirst({ where, include: { invited: { where: { email } } } })
  return event && { ...event, invited: event.invited.length > 0 }
}
