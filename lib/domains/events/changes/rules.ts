import { nextCalendarSequenceIfInvited } from '#domains/events/rules'
import { placeWithoutMapLink } from '#domains/events/rules-map-link'
import { type Reminder, reminders, resendAfterDelayMs } from '#domains/events/rules-reminders'
import { isPublicEvent, isPublishedAndUpcoming } from '#domains/events/rules-status'
import type { EventRow } from '#domains/events/store'
import { isPlaceUndecided } from '#domains/events/venue/rules'
import type { UnlimitedMail } from '#domains/mail/outbox'
import type { EventBefore } from '#domains/mail/payload-and-template-types'
import type { WebhookKind } from '#domains/site/webhooks/view'
import type { Event } from '#lib/db/generated/client'
import type { Failure } from '#lib/result'
import {
  type EventChange,
  type NotifiedFields,
  notifiableChangesOf,
  oldValuesToTellGuest,
  valuesBeforeEdit,
} from './rules-change-mail-texts.ts'
import {
  deleteOrUnpublishRefusalOf,
  eventSpecificTextLabelsOf,
  isDeletion,
  mayNotHaveHappened,
  type Removal,
} from './rules-delete-or-unpublish.ts'
import type { ChangeContext, EventVersion, Guest, InviteeWithoutRsvp, RoleHolder } from './rules-input-types.ts'
import { isPostponed } from './rules-reschedule-and-cancel.ts'
import { type SeatChanges, seatChangesOf, seatModeAfterChange } from './rules-seats.ts'
import type { Choices, StoppedMessage } from './schema.ts'

/** A change to an event: new fields, a new status, or both. `removal` unpublishes or deletes it, unless blocked. */
export type Change = {
  event: Event
  row?: EventRow
  status?: Event['status']
  cancelReason?: string
  removal?: Removal
  /** With the removal `skip`: Resume restores the event. */
  isForBreak?: true
  /** For a new number in the title: no email goes out, and neither a chat nor the audit log hears of it. */
  isSilent?: boolean
}

/** An email about a change. `sequence` is the new SEQUENCE of the guest's calendar entry. */
export type Notice = {
  group: 'going' | 'waiting' | 'unapproved' | 'role' | 'invited'
  mail: UnlimitedMail
  rsvp?: { id: string; sequence: number }
}

/** Everything that a change causes. The organizer confirms it, then `applyChanges` applies it. */
export type Consequences = {
  before: EventVersion
  after: EventVersion
  /** Why the event cannot be removed. If set, no part of the change is applied. */
  refusal: Failure | null
  /** Whether the event is unpublished because it never took place. */
  didNotHappen: boolean
  /** Set if the event is deleted. `ownText` lists its own texts, which are lost with it. */
  deletion: { ownText: string[] } | null
  /** When a series skips a date: the RSVPs of regulars who weren't emailed yet. Restoring the date recreates them. */
  rsvpsToDelete: string[]
  changes: EventChange[]
  isSilent: boolean
  notices: Notice[]
  /** People whose invitation is now out of date. They are emailed, unless `emailInvited` is false. */
  invited: readonly InviteeWithoutRsvp[]
  seats: SeatChanges
  /** Whether the event is postponed after people arrived, which resets its attendance. */
  clearsAttendance: boolean
  /** Whether every “Can’t make it” lapses, because it was about another day or format. */
  clearsDeclines: boolean
  /** Whether the change publishes or restores an upcoming event. The regulars of its series then get their seats. */
  becomesOpen: boolean
  /** Reminders that were already sent, and will be sent again before the new date. */
  reminders: Reminder[]
  /** Scheduled messages that become drafts, since they may say "See you tomorrow at the café". */
  stoppedMessages: ChangeContext['messages']
  /** Sent messages whose waiting emails are dropped, since they may be about the old time, place or status. */
  droppedMessages: ChangeContext['waitingMessages']
  /** Whether sent messages leave the guests' RSVP pages, since they may be about the old time or place. */
  clearsRsvpPageMessages: boolean
  /** The subjects of those messages. */
  clearedSubjects: readonly string[]
  thanksAt: Date | null
  /**
   * Set if the old place has directions, a door code or a photo, and the new place has none. These are copied to the
   * new place only if the organizer said that both are the same place (`isSame`).
   */
  place: { from: string; to: string; isSame: boolean } | null
  webhook: WebhookKind | null
}

export function statusAfterChange({ event, status, removal }: Change): Event['status'] {
  return removal === 'skip' || removal === 'unpublish' ? 'draft' : (status ?? event.status)
}

export const dayAfterChange = ({ event, row }: Change): string => (row ?? event).date

export function skippedFromAfterChange({ event, status, removal }: Change): Event['skippedFrom'] {
  if (removal === 'skip') return event.status

  return status ? null : event.skippedFrom
}

function eventAfterChange(change: Change, { overAt }: ChangeContext): EventVersion {
  const { event, row, cancelReason, isSilent } = change
  const status = statusAfterChange(change)
  const skippedFrom = skippedFromAfterChange(change)
  const skippedForBreak = skippedFrom !== null && (change.isForBreak ?? event.skippedForBreak)
  const after = { ...event, ...row, status, skippedFrom, skippedForBreak, overAt }
  const isCancelled = (skippedFrom ?? status) === 'cancelled'
  const isFirst = event.status === 'draft' && status === 'published'
  const needsNewSequence =
    status !== event.status ||
    // A new sequence would send organizers their calendar invite again.
    (notifiableChangesOf(event, after).length > 0 && !isSilent) ||
    event.separateSeats !== after.separateSeats
  return {
    ...after,
    sequence: event.sequence + (needsNewSequence && !isFirst ? 1 : 0),
    cancelReason: isCancelled ? (cancelReason ?? event.cancelReason) : null,
    cancelledAs: isCancelled ? (event.cancelledAs ?? pickNotifiedEventFields(event)) : null,
  }
}

function pickNotifiedEventFields({ title, mode, separateSeats, place, timeZone, startsAt, endsAt }: NotifiedFields) {
  return { title, mode, separateSeats, place, timeZone, startsAt: startsAt.toISOString(), endsAt: endsAt.toISOString() }
}

/** The event as its guests last saw it. For a canceled event that excludes later edits, which are not emailed. */
export function eventAsGuestsLastSawIt(event: EventVersion): NotifiedFields {
  const known =
    event.status === 'cancelled' ? (event.cancelledAs as ReturnType<typeof pickNotifiedEventFields> | null) : null
  return known ? { ...event, ...known, startsAt: new Date(known.startsAt), endsAt: new Date(known.endsAt) } : event
}

const hasNewDayOrFormat = (before: EventVersion, after: EventVersion): boolean =>
  before.date !== after.date || before.mode !== after.mode

/** Naming a first place, or adding a link to a map, is no move. */
function leavesItsPlace(before: EventVersion, after: EventVersion): boolean {
  const from = placeWithoutMapLink(before.place)

  return from !== null && !isPlaceUndecided(from) && from !== placeWithoutMapLink(after.place)
}

const hasNewStart = (before: EventVersion, after: EventVersion): boolean => +before.startsAt !== +after.startsAt

const movesToOtherPlace = (before: EventVersion, after: EventVersion, { samePlace }: Choices): boolean =>
  leavesItsPlace(before, after) && !samePlace

/** The kind of change that emails and webhooks report. */
type ChangeKind = 'published' | 'changed' | 'cancelled' | 'restored'

function changeKindOf(before: EventVersion, after: EventVersion, now: Date): ChangeKind | null {
  if (before.status === 'draft') return after.status === 'published' ? 'published' : null
  if (now >= after.overAt) return null
  if (before.status === 'cancelled') return after.status === 'published' ? 'restored' : null
  return after.status === 'published' ? 'changed' : 'cancelled'
}

/** Every consequence of a change to an event, whether it comes from a form, the API or a series. */
export function consequencesOf(change: Change, found: ChangeContext, choices: Choices = {}): Consequences {
  const { event: before, removal, isSilent = false } = change
  const after = eventAfterChange(change, found)
  const situation = removal === 'skip' ? { ...found, guests: [] } : found
  const { now, guests, messages, knownPlaces } = situation
  const headline = changeKindOf(before, after, now)
  const changes = notifiableChangesOf(eventAsGuestsLastSawIt(before), after)
  // Published notes mean that the event did take place, so its attendance stays.
  const clearsAttendance = isPostponed(before, after, now) && situation.hasAttendance && !situation.hasNotes
  const seats = seatChangesOf(before, after, clearsAttendance ? { ...situation, walkIns: 0 } : situation)
  const isUpcoming = isPublishedAndUpcoming(after, now)
  const opens = isUpcoming && before.status !== 'published'
  const closes = before.status === 'published' && after.status !== 'published'
  const isMoved = hasNewStart(before, after)
  const hasNewTimeOrPlace = isMoved || movesToOtherPlace(before, after, choices)
  const isOutdated = ({ sendAt }: { sendAt: Date | null }) =>
    (hasNewTimeOrPlace || before.mode !== after.mode) && sendAt !== null && sendAt > now
  const isRepeated = (reminder: Reminder) =>
    guests.some((guest) => {
      const remindedStart = guest[`${reminder}Reminder`]
      return remindedStart !== null && +after.startsAt - +remindedStart >= resendAfterDelayMs[reminder]
    })
  const [from, to] = [before.place, after.place]
  const isPublicNews = headline !== 'changed' || changes.some((what) => what !== 'link' && what !== 'details')
  const webhook = headline === 'published' ? 'event.published' : 'event.changed'
  const hasWebhook = headline && isPublicNews && isPublicEvent(after) && situation.webhookKinds.includes(webhook)
  const notified = isDeletion(removal)
    ? { notices: deletionNotices(before, situation, choices), invited: [] }
    : headline && !isSilent
      ? changeMailsAndInviteesOf({ ...choices, headline, before, after, seats }, situation)
      : { notices: [], invited: [] }
  return {
    before,
    after,
    refusal: removal ? deleteOrUnpublishRefusalOf(removal, before, found) : null,
    didNotHappen: removal === 'unpublish' && mayNotHaveHappened(before, found),
    deletion: isDeletion(removal) ? { ownText: eventSpecificTextLabelsOf(before) } : null,
    rsvpsToDelete: removal === 'skip' ? found.guests.map(({ id }) => id) : [],
    changes,
    isSilent,
    ...notified,
    seats,
    clearsAttendance,
    clearsDeclines: hasNewDayOrFormat(before, after),
    becomesOpen: opens,
    reminders:
      isUpcoming && isMoved ? reminders.filter((one) => isRepeated(one) && !after.mutedReminders.includes(one)) : [],
    stoppedMessages: messages.filter((message) => closes || isOutdated(message)),
    droppedMessages: hasNewTimeOrPlace || before.status !== after.status ? situation.waitingMessages : [],
    clearsRsvpPageMessages: hasNewTimeOrPlace,
    clearedSubjects: hasNewTimeOrPlace ? situation.rsvpPageSubjects : [],
    thanksAt: situation.hasNotes && isUpcoming && (opens || +before.overAt !== +after.overAt) ? after.overAt : null,
    place:
      from && to && knownPlaces.includes(from) && !knownPlaces.includes(to)
        ? { from, to, isSame: choices.samePlace ?? false }
        : null,
    webhook: hasWebhook ? webhook : null,
  }
}

export function stoppedMessagesOf(plans: readonly Consequences[]): StoppedMessage[] {
  return plans.flatMap(({ after, stoppedMessages }) =>
    stoppedMessages.map(({ id, subject }) => ({ id, eventId: after.id, subject })),
  )
}

type NoticeInput = Choices & { headline: ChangeKind; before: EventVersion; after: EventVersion; seats: SeatChanges }

function deletionNotices(
  { title, overAt }: EventVersion,
  { now, roleHolders }: ChangeContext,
  { emailGuests }: Choices,
): Notice[] {
  const recipients = new Set(now < overAt && emailGuests !== false ? roleHolders.map(({ email }) => email) : [])
  return [...recipients].map((to) => ({ group: 'role', mail: { kind: 'event-deleted', to, payload: { title } } }))
}

/** The emails about a change, and the invitees it affects. Only a new time, place, mode or status affects invitees. */
function changeMailsAndInviteesOf(
  input: NoticeInput,
  situation: ChangeContext,
): Pick<Consequences, 'notices' | 'invited'> {
  const { headline: news, before, after } = input
  const notices = changeMailsPerPerson(input, situation)
  const known = eventAsGuestsLastSawIt(before)
  const isMoved = notifiableChangesOf(known, after).some(
    (what) => what === 'time' || what === 'place' || what === 'mode',
  )
  if (news === 'published' || (news === 'changed' && !isMoved)) return { notices, invited: [] }
  const covered = new Set(notices.map(({ mail }) => mail.to))
  const invited = situation.invited.filter(
    ({ email, getsNoEmails }) => !covered.has(email) && (!getsNoEmails || hasNewDayOrFormat(before, after)),
  )
  // Invitees don't get the organizer's note: it is written for guests, and may contain a door code.
  const payload = { eventId: after.id, news, before: valuesBeforeEdit(known, after) }
  const toInvited = (input.emailInvited === false ? [] : invited).map(
    ({ email: to }): Notice => ({
      group: 'invited',
      mail: { kind: 'invitation-changed', to, payload },
    }),
  )
  return { notices: [...notices, ...toInvited], invited }
}

/** One email for each person. Someone with both an RSVP and a role gets the guest's email. */
function changeMailsPerPerson(input: NoticeInput, { now, guests, roleHolders }: ChangeContext): Notice[] {
  const { headline, after } = input
  // No one needs to hear of their role at a past event, as when “It didn’t happen” is undone.
  if (headline === 'published' && now >= after.overAt) return []
  if (headline === 'published')
    return roleHolders.map((holder) => ({ group: 'role', mail: roleMailOnPublish(after.id, holder) }))
  const toGuests = guests.flatMap((guest) => changeMailForGuest(input, guest) ?? [])
  if (input.emailGuests === false) return toGuests
  const seated = guests.filter(({ status }) => status === 'going').map(({ person }) => person.email)
  const covered = new Set([...seated, ...toGuests.map(({ mail }) => mail.to)])
  const known = eventAsGuestsLastSawIt(input.before)
  const toRoleHolders = [...Map.groupBy(roleHolders, ({ email }) => email)].flatMap(([to, roles]): Notice[] => {
    const moderates = roles.some(({ role }) => role === 'moderator')
    const matters = notifiableChangesOf(known, after).some(
      (what) => moderates || (what !== 'link' && what !== 'details'),
    )
    if (covered.has(to) || (headline === 'changed' && !matters)) return []
    const payload = { eventId: after.id, news: headline, ...changeDetails(valuesBeforeEdit(known, after), input) }
    return [{ group: 'role', mail: { kind: 'role-news', to, payload } }]
  })
  return [...toGuests, ...toRoleHolders]
}

function roleMailOnPublish(eventId: string, { email: to, role }: RoleHolder): UnlimitedMail {
  return role === 'moderator'
    ? { kind: 'moderator-chosen', to, payload: { eventId, published: true } }
    : { kind: 'event-role-assigned', to, payload: { eventId, role } }
}

const changeDetails = (before: EventBefore | null, { note }: Choices) => ({
  ...(before && { before }),
  ...(note && { note }),
})

function changeMailForGuest(input: NoticeInput, guest: Guest): Notice | null {
  const { headline, before, after, seats } = input
  const { id: rsvpId, person } = guest
  const to = person.email
  const losesOffer = guest.status !== 'going' && seats.withdrawn.includes(rsvpId)
  const lost = seats.unseated.includes(rsvpId) ? ('seat' as const) : losesOffer ? ('offer' as const) : null
  const news = oldValuesToTellGuest(
    { ...guest, mode: seatModeAfterChange(before, after, guest.mode) },
    eventAsGuestsLastSawIt(before),
    after,
  )
  if (!lost && (input.emailGuests === false || (headline === 'changed' && !news))) return null
  const group = guest.status === 'going' ? 'going' : guest.awaitsApproval ? 'unapproved' : 'waiting'
  const sequence = nextCalendarSequenceIfInvited(guest, after.sequence)
  const rsvp = { id: rsvpId, sequence }
  const wasInvited = guest.sequence >= 0
  if (headline === 'cancelled') {
    const payload = { rsvpId, sequence: wasInvited ? sequence : null }
    return { group, mail: { kind: 'event-cancelled', to, payload }, ...(wasInvited && { rsvp }) }
  }
  const basePayload = { rsvpId, ...changeDetails(news, input) }
  if (guest.status === 'going' && !lost) {
    const kind = headline === 'restored' ? 'event-restored' : 'event-changed'
    return { group, rsvp, mail: { kind, to, payload: { ...basePayload, sequence } } }
  }
  // `withdraws` removes the event from the guest's calendar. That is needed if they lost their seat. It is also needed
  // if they have no seat at a restored event, since the email that canceled the event may never have been sent.
  const withdraws = wasInvited && (lost === 'seat' || headline === 'restored')
  const payload = { ...basePayload, [headline]: true, ...(lost && { lost }), ...(withdraws && { sequence }) } as const
  return { group, mail: { kind: 'rsvp-waitlisted', to, payload }, ...(withdraws && { rsvp }) }
}
