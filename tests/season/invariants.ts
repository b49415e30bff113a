import { isDeepStrictEqual } from 'node:util'
import { getCheckInList } from '#domains/events/check-in/queries'
import { getGuests } from '#domains/events/guests/queries'
import { getEvent } from '#domains/events/pages/queries'
import { patternOf } from '#domains/events/recurrence/rules'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { questionsOf } from '#domains/events/rules-rsvp-questions'
import { withRowsOf } from '#domains/events/rules-with'
import { getMeetingLinkAndDoorCode } from '#domains/events/venue/venue'
import { guestRows } from '#domains/export/rules-guests'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'
import { formatEventTime } from '#lib/time/date-format'
import { Breach } from '#tests/season/breach'
import { calendarOf, type Entry, invitationTokens, type Mail, mailsSinceOnList } from '#tests/season/inbox'
import { countHeads, meetingOf, tookPart } from '#tests/season/meetings'
import { hasActiveRsvp } from '#tests/season/users'
import {
  attends,
  isOver,
  labelOf,
  type Person,
  periodOf,
  places,
  rsvpOf,
  type StoredEvent,
  type World,
} from '#tests/season/world'
import { day, valued } from '#tests/support/community/factories'

/**
 * Checks seats, emails, calendars and the series after a step.
 * @param earlier - the events before the step
 * @throws Breach
 */
export async function checkInvariants(
  world: World,
  earlier: StoredEvent[],
  delivered: [Person, Mail][],
): Promise<void> {
  for (const [person, mail] of delivered) checkMail(world, person, mail)
  if (world.choices) checkOneMailEach(delivered)
  for (const event of world.events) {
    const before = earlier.find(({ id }) => id === event.id)
    checkFeedId(event, before)
    if (event.status === 'draft' || isDeepStrictEqual(before && withoutMeeting(before), withoutMeeting(event))) continue
    checkSeats(world, event, before)
    if (event.rsvps.length + event.helpers.length > 0)
      await Promise.all([checkCounts(world, event), checkPages(world, event)])
  }
  for (const before of earlier.filter((event) => !isOver(event))) {
    const event = world.events.find(({ id }) => id === before.id)
    if (!event && before.ownFields.includes('title') && world.editedByHand.has(before.id))
      throw new Breach('An event’s own text stays', `${labelOf(before)} is gone`)
    if (event?.revision !== before.revision) await checkButtons(world, before)
  }
  await checkSeries(world)
  await checkTalkRows(world)
  if (!world.workerRuns) return
  for (const event of world.events.filter((one) => !isOver(one))) {
    checkWaitlist(event)
    for (const person of world.people) {
      checkLastMail(world, person, event)
      checkInvited(world, person, event)
    }
  }
  for (const person of world.people) checkCalendar(world, person)
}

const withoutMeeting = (event: StoredEvent) => ({ ...event, board: null, notes: null })
/** At the door, people get a seat whatever the capacity, and no email. */
const isSeatedAtDoor = (rsvp: Rsvp | undefined) => Boolean(rsvp?.seatedFrom)
const isGoing = (rsvp: { status: string } | undefined) => rsvp?.status === 'going'
const isWaiting = (rsvp: Rsvp) => rsvp.status === 'waitlisted' && !rsvp.awaitsApproval
const peopleIn = (parties: { plusOnes: number }[]) => parties.reduce((sum, { plusOnes }) => sum + 1 + plusOnes, 0)
const poolOf = (event: StoredEvent, mode: string | null) => (event.separateSeats ? (mode ?? 'in-person') : 'all')

/** The pools in which an RSVP has seats, or an offer of seats. */
function poolsHeld(event: StoredEvent, rsvp: Rsvp): string[] {
  const offered = rsvp.offeredUntil && rsvp.status !== 'cancelled' ? [rsvp.wantedMode ?? rsvp.mode] : []
  return [...(isGoing(rsvp) ? [rsvp.mode] : []), ...offered].map((mode) => poolOf(event, mode))
}

function freeSeats(event: StoredEvent, pool: string): number {
  const seats = (pool === 'online' ? event.onlineSeats : event.capacity) ?? Number.POSITIVE_INFINITY
  const walkIns = pool === 'online' ? 0 : event.walkIns
  return seats - walkIns - peopleIn(event.rsvps.filter((rsvp) => poolsHeld(event, rsvp).includes(pool)))
}

/** Publishing or restoring an event gives its speakers a seat, even if it is full. */
function isSeatedAsSpeaker(rsvp: Rsvp, event: StoredEvent, before: StoredEvent | undefined): boolean {
  const opens = event.status === 'published' && before?.status !== 'published'

  return opens && event.roles.some(({ personId, role }) => personId === rsvp.personId && role === 'speaker')
}

/** A lower limit costs no one their seat, so a pool can be too full. But then no one may have entered it. */
function checkSeats(world: World, event: StoredEvent, before: StoredEvent | undefined): void {
  for (const rsvp of event.rsvps) {
    if (isGoing(rsvp) && rsvp.awaitsApproval) throw new Breach('No seat without approval', labelOf(event))
    if (isSeatedAtDoor(rsvp) || isSeatedAsSpeaker(rsvp, event, before) || rsvp.personId === world.mayExceedLimit)
      continue
    const old = rsvpOf(before, { id: rsvp.personId })
    const held = before && old && old.plusOnes >= rsvp.plusOnes ? poolsHeld(before, old) : []
    for (const pool of poolsHeld(event, rsvp)) {
      const sameSeats = ['all', pool === 'all' ? (event.mode === 'online' ? 'online' : 'in-person') : pool]
      if (freeSeats(event, pool) < 0 && !held.some((one) => sameSeats.includes(one)))
        throw new Breach(
          'No change seats more people than fit',
          `${labelOf(event)} has ${-freeSeats(event, pool)} too many (${pool})`,
        )
    }
  }
}

/** Feed readers show notes again if their id changes. That is right only for the new draft after Start over. */
function checkFeedId(event: StoredEvent, before: StoredEvent | undefined): void {
  if (event.notes?.isEmptyDraft && event.board?.stage === 'before') return

  if (before?.notes && event.notes && before.notes.feedId !== event.notes.feedId)
    throw new Breach('Notes keep their id in the feeds', labelOf(event))
}

function checkWaitlist(event: StoredEvent): void {
  if (event.status !== 'published') return
  for (const rsvp of event.rsvps.filter(isWaiting)) {
    const { offeredUntil, plusOnes, mode } = rsvp
    if (offeredUntil && (offeredUntil > event.startsAt || offeredUntil.getTime() < Date.now() - 60_000))
      throw new Breach('An offer ends on time', `${labelOf(event)} holds a seat until ${offeredUntil.toISOString()}`)
    if (!offeredUntil && event.startsAt.getTime() > Date.now() && freeSeats(event, poolOf(event, mode)) > plusOnes)
      throw new Breach('No one waits for a free seat', labelOf(event))
  }
}

/** The event's page, the guest list, the door and the export, against the stored RSVPs. */
async function checkCounts({ organizer }: World, event: StoredEvent): Promise<void> {
  const [page, list, door] = await Promise.all([
    getEvent(visitor, event.slug),
    getGuests(organizer, event.id, { search: '', show: 'all', sort: 'order', page: 1 }).then(valued),
    getCheckInList(organizer, event.id).then(valued),
  ])
  const going = event.rsvps.filter(isGoing)
  const waiting = event.rsvps.filter(isWaiting)
  const exported = guestRows({
    questions: questionsOf(event),
    guests: list.guests,
    guestsOfPlusOnesApart: [],
    walkIns: [],
  })
  const counts = {
    'people going (stored, page, list, door)': [
      peopleIn(going) + event.walkIns,
      page?.going,
      peopleIn(list.guests.filter(isGoing)) + event.walkIns,
      list.people.going,
      peopleIn(door.guests.filter(isGoing)),
    ],
    'RSVPs going (stored, filter, export)': [
      going.length,
      list.counts.going,
      exported.filter(({ status }) => status === 'going').length,
    ],
    'people waiting (stored, page)': [peopleIn(waiting), page?.waiting],
    'RSVPs waiting (stored, filter, export)': [
      waiting.length,
      // The filter also has those who wait to switch.
      list.counts.waitlisted - event.rsvps.filter(({ wantedMode }) => wantedMode).length,
      exported.filter(({ status }) => status === 'waitlist').length,
    ],
    'RSVPs to approve (stored, filter, door)': [
      event.rsvps.filter(({ status }) => status === 'waitlisted').length - waiting.length,
      list.counts['to-approve'],
      door.guests.filter(({ state }) => state === 'to-approve').length,
    ],
  }
  for (const [what, numbers] of Object.entries(counts))
    if (new Set(numbers).size > 1)
      throw new Breach('All counts agree', `${labelOf(event)}, ${what}: ${numbers.join(', ')}`)
  checkAnswers(exported)
}

/** The export has a column for each question. Guests answer with a question's last word. */
function checkAnswers(exported: Record<string, unknown>[]): void {
  for (const [column, cell] of exported.flatMap(Object.entries))
    if (column.endsWith('?') && cell && !column.endsWith(`${cell.split(' ')[0]}?`))
      throw new Breach('An answer stays with its question', `${column} ${cell}`)
}

async function checkPages(world: World, event: StoredEvent): Promise<void> {
  for (const person of world.people.filter((one) => rsvpOf(event, one) || event.helpers.includes(one.id)))
    checkSecrets(
      world,
      person,
      [event],
      JSON.stringify(await getMeetingLinkAndDoorCode(person, event.id)),
      `the page of ${labelOf(event)}`,
    )
}

/** Moderators need no seat. */
export function checkSecrets(world: World, person: Person, events: StoredEvent[], text: string, where: string): void {
  const mayEnter = (event: StoredEvent, way: 'in-person' | 'online') => {
    const rsvp = rsvpOf(event, person)
    return event.moderators.includes(person.id) || (isGoing(rsvp) && attends(event, rsvp, way))
  }
  for (const [secret] of text.matchAll(/\b(?:door|passcode|meeting)-\d+/g)) {
    const isTheirs = events.some((event) =>
      secret.startsWith('door')
        ? world.doorCodes.get(secret)?.includes(`${event.place}`) && mayEnter(event, 'in-person')
        : `${event.joinUrl} ${event.joinDetails}`.includes(secret) && mayEnter(event, 'online'),
    )
    if (!isTheirs || person.blocked)
      throw new Breach(
        'Secrets reach only people with a seat at that place',
        `${person.name} reads ${secret} in ${where}`,
      )
  }
}

const aboutNotes = ['notes-drafted', 'event-thanks', 'notes-sent', 'notes-to-subscriber', 'notes-link']

function checkMail(world: World, person: Person, mail: Mail): void {
  const events = world.events.filter(({ id }) => mail.eventIds.includes(id))
  const detail = `“${mail.subject}” to ${mail.to}`
  checkSecrets(world, person, events, [mail, ...mail.entries].map(({ text }) => text).join('\n'), detail)
  if (mail.subject.startsWith('Thanks for coming') && !events.some((event) => mayHaveCome(world, person, event)))
    throw new Breach('Only those who came are thanked for coming', detail)
  // For a guest with an RSVP, an invitation's page only shows that RSVP.
  const invites = world.events.some(
    (event) => mail.text.includes(`/invitation/${event.id}`) && !hasActiveRsvp(event, person),
  )
  if ((mail.isBulk || invites) && (person.unsubscribed || person.blocked))
    throw new Breach('No bulk email after an unsubscribe', detail)
  if (
    events.length > 0 &&
    events.every(isOver) &&
    ![...aboutNotes, 'rsvp-cancelled', 'moderator-chosen', 'moderator-released'].includes(mail.kind)
  )
    throw new Breach('No email invites to an event that is over', detail)
}

/**
 * Someone who accepts a forwarded invitation counts as the invited person, as that email warns. If no one was counted, everyone
 * with a seat may have come.
 */
function mayHaveCome(world: World, person: Person, event: StoredEvent): boolean {
  const standIns = world.users.filter(({ forwarded }) => forwarded?.from === person.name)
  if ([person, ...standIns].some(({ name }) => tookPart(meetingOf(world, event), name))) return true

  return isGoing(rsvpOf(event, person)) && countHeads(world, event) === null
}

/** A seat that the change frees is news of its own. */
function checkOneMailEach(delivered: [Person, Mail][]): void {
  const news = delivered.filter(([, { subject }]) => /^(?:Changed|Canceled|Back on)/.test(subject))
  for (const [{ name }, mails] of Map.groupBy(news, ([person]) => person))
    if (mails.length > 1) throw new Breach('One email about a change', `${name} got ${mails.length}`)
}

/** A regular gets an invitation once the worker sees that the event is a week away. */
function isInvitedLater(world: World, event: StoredEvent, rsvp: Rsvp | undefined): boolean {
  const isDue = world.remindedAt === world.time && event.startsAt.getTime() < world.time + 7 * day
  return rsvp?.invitationDue === true && !isDue
}

/** Whether an organizer changed the event after this arrived, and chose not to email. */
function missedQuietChange(world: World, event: StoredEvent, last: { receivedAt: number } | undefined): boolean {
  return (world.changedQuietly.get(event.id) ?? 0) > (last?.receivedAt ?? 0)
}

/** Guests, the waitlist and people with a role know when and where the event is, and whether it takes place. */
function checkLastMail(world: World, person: Person, event: StoredEvent): void {
  const own = rsvpOf(event, person)
  const rsvp = own?.status === 'cancelled' ? undefined : own
  if (event.status === 'draft' || isSeatedAtDoor(rsvp) || (!rsvp && !event.helpers.includes(person.id))) return
  const mails = person.inbox.filter(
    ({ kind, eventIds, invitedTo, isBulk }) =>
      !isBulk && !aboutNotes.includes(kind) && eventIds.includes(event.id) && !invitedTo.includes(event.id),
  )
  const last = mails.at(-1)
  const breach = (what: string) =>
    new Breach('The last email matches the event', `${person.name} ${what}: ${labelOf(event)}`)
  if (missedQuietChange(world, event, last)) return
  if (event.status === 'cancelled') {
    // Someone who got their role after the cancellation, or never heard of their role, does not know of it.
    const hadRole = world.helpersAtCancellation.get(event.id)?.includes(person.id) ?? true
    const knewRole = mails.some(({ kind }) => kind === 'moderator-chosen' || kind === 'event-role-assigned')
    if (!rsvp && !(hadRole && knewRole)) return
    const news = mails.findLast(({ kind }) => !asides.includes(kind))
    if (news && !saysCanceled(news) && !missedQuietChange(world, event, news))
      throw breach('was not told of the cancellation')
    return
  }
  if (!last && isInvitedLater(world, event, rsvp)) return
  if (!last) throw breach('never got an email')
  if (saysCanceled(last)) throw breach('last heard that it is canceled')
  if (!namesTime(last, event, own)) throw breach('has another time')
  if (!namesPlace(last, event, rsvp) && !hasChosenPlaceSince(world, last, event, rsvp))
    throw breach('has another place')
}

function hasChosenPlaceSince(world: World, mail: Mail, event: StoredEvent, rsvp: Rsvp | undefined): boolean {
  const chosen = rsvp?.status === 'waitlisted' && world.switchedTo.get(rsvp.id)
  if (!chosen || chosen.at < mail.receivedAt) return false
  return chosen.place === (attends(event, rsvp, 'in-person') ? event.place : null)
}

/** People who were invited and have not answered know the same, if the organizer chose to tell them. */
function checkInvited(world: World, person: Person, event: StoredEvent): void {
  const last = mailsSinceOnList(person).findLast(({ invitedTo }) => invitedTo.includes(event.id))
  if (!last || rsvpOf(event, person)) return
  if ((world.untold.get(`${event.id} ${person.id}`) ?? 0) > last.receivedAt) return
  const breach = (what: string) =>
    new Breach('Invited people hear of a change', `${person.name} ${what}: ${labelOf(event)}`)
  if (saysCanceled(last) !== (event.status === 'cancelled')) throw breach(`does not know that it is ${event.status}`)
  if (event.status === 'cancelled') return
  if (!namesTime(last, event, undefined)) throw breach('has another time')

  // An email with the notes of an earlier event gives only the time.
  const knowsPlace = last.eventIds.includes(event.id)
    ? namesPlace(last, event, undefined)
    : last.placesThen.get(event.id) === event.place
  if (!knowsPlace) throw breach('has another place')
}

/** Whatever happened to an event, the buttons in the emails to its invited people still open it. */
async function checkButtons(world: World, event: StoredEvent): Promise<void> {
  for (const person of world.people)
    for (const token of invitationTokens({ ...person, inbox: mailsSinceOnList(person) }, event)) {
      const page = await getInvitation(visitor, token)
      if (!page.ok)
        throw new Breach('An invitation’s button works', `${person.name}, ${labelOf(event)}: ${page.failure.message}`)
    }
}

/** An RSVP for the room gets the time without its zone. Someone without a seat may have switched to online since. */
function namesTime({ text }: Mail, event: StoredEvent, rsvp: Rsvp | undefined): boolean {
  const mayLackZone = rsvp && event.separateSeats && (attends(event, rsvp, 'in-person') || !isGoing(rsvp))
  const mode = mayLackZone ? 'in-person' : event.mode

  return text.includes(formatEventTime({ ...event, mode, hasTime: true }, 'h12'))
}

function namesPlace({ text }: Mail, event: StoredEvent, rsvp: Rsvp | undefined): boolean {
  const isOnline = /\bonline\b/i.test(text)
  const isHere = text.includes(`${event.place}`)
  // Someone without a seat can change how they attend, and gets no email for that.
  if (rsvp ? event.separateSeats && !isGoing(rsvp) : event.mode === 'hybrid')
    return isHere || !attends(event, rsvp, 'in-person') || !places.some((place) => text.includes(place))
  return attends(event, rsvp, 'in-person') ? isHere : isOnline
}

/** Emails that don't say whether the event takes place. */
const asides = ['guest-message', 'rsvp-cancelled', 'moderator-released', 'event-role-removed']
const saysCanceled = (mail: Mail) => /^(?:Canceled|On hold)/.test(mail.subject)

/** A calendar has exactly the events at which its owner has a seat, as they are now. */
function checkCalendar(world: World, person: Person): void {
  const calendar = calendarOf(person)
  const breach = (what: string) => new Breach('The calendar matches the event', `${person.name} ${what}`)

  for (const { eventId, isOn } of calendar.values())
    if (isOn && !world.events.some(({ id }) => id === eventId)) throw breach('still has a deleted event')

  for (const event of world.events) {
    const entry = calendar.get(event.id)
    if (isOver(event) || missedQuietChange(world, event, entry)) continue

    const rsvp = rsvpOf(event, person)
    if (isSeatedAtDoor(rsvp) || (!entry && isInvitedLater(world, event, rsvp))) continue

    const mistake = mistakeInCalendar(entry, event, rsvp)
    if (mistake) throw breach(mistake)
  }
}

/** What a guest's calendar has wrong about an event; null if nothing. */
function mistakeInCalendar(entry: Entry | undefined, event: StoredEvent, rsvp: Rsvp | undefined): string | null {
  const comes = isGoing(rsvp) && event.status === 'published'
  if (!entry?.isOn) return comes ? `lacks ${labelOf(event)}` : null
  if (!comes) return `still has ${labelOf(event)}`

  if (entry.start !== event.startsAt.getTime() || entry.end !== event.endsAt.getTime())
    return `has another time for ${labelOf(event)}`

  const place = entry.location?.startsWith('http') ? null : entry.location
  const expectedPlace = attends(event, rsvp, 'in-person') ? event.place : null
  if (place !== expectedPlace) return `has ${entry.location} for ${labelOf(event)}`

  return entry.text.includes(event.title) ? null : `has another title for ${labelOf(event)}`
}

/** Settings of a series, each with the edits that make it an event's own. */
const inherited = {
  with: ['with'],
  approves: ['approves'],
  questions: ['questions'],
  plusOnes: ['plusOnes'],
  capacity: ['capacity', 'mode'],
  startTime: ['startTime', 'endTime', 'date', 'timeZone'],
  place: ['place', 'mode', 'joinUrl'],
}

async function checkSeries(world: World): Promise<void> {
  const series = await db().series.findUniqueOrThrow({ where: { id: world.seriesId } })
  checkSeriesEnd(world, patternOf(series.rule).until)

  const taken = new Set<string>()
  for (const event of world.events) {
    if (!event.seriesDate || event.status !== 'published') continue
    const period = periodOf(world, event.seriesDate)
    if (world.calledOff.has(period)) throw new Breach('Skips and cancellations stay', labelOf(event))
    if (taken.has(period)) throw new Breach('A week or month has one event', labelOf(event))
    taken.add(period)
    if (event.startsAt.getTime() < Date.now() + day) continue
    const own = world.editedByHand.get(event.id) ?? []
    for (const field of Object.keys(inherited) as (keyof typeof inherited)[])
      if (!isDeepStrictEqual(event[field], series[field]) && !inherited[field].some((edit) => own.includes(edit)))
        throw new Breach(
          'An event follows its series',
          `${labelOf(event)} has ${field} ${JSON.stringify(event[field])}, not ${JSON.stringify(series[field])}`,
        )
  }
}

/** Only an organizer can put a date after the end, by moving, restoring or publishing that one event. */
function checkSeriesEnd(world: World, lastDay: string | null): void {
  if (lastDay === null) return

  for (const event of world.events) {
    const isOpenDate = event.seriesDate && event.status === 'published' && +event.startsAt > world.time
    const isByHand = world.openedByHand.has(event.id) || world.editedByHand.get(event.id)?.includes('date')
    if (isOpenDate && !isByHand && event.date > lastDay)
      throw new Breach('No open date lies after a series’ end', `${labelOf(event)} is after ${lastDay}`)
  }
}

/** No offer expires within a season, so a missing one was deleted with its person. */
async function checkTalkRows(world: World): Promise<void> {
  for (const event of world.events)
    for (const { offerId: id } of withRowsOf(event)) {
      if (!id) continue
      const offer = await db().offer.findUnique({ where: { id } })
      if (!offer || (offer.declined && offer.eventId === event.id))
        throw new Breach('A talk’s row goes with the talk', labelOf(event))
    }
}
