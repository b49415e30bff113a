import type { User } from '#tests/season/users'
import { wordsIn } from '#tests/season/words'
import { isOver, type Person, rsvpOf, type StoredEvent, type World } from '#tests/season/world'

/** Who came to an event and what they did there, by the names of users. */
export type Meeting = {
  /** The privacy as people who may do so have chosen it. */
  chathamHouse: boolean
  notesHidden: boolean
  /** Who has opened the board. */
  opened: Set<string>
  /** Who is on the board, also by a topic in their RSVP. */
  onBoard: Set<string>
  /** Who joined the board or acted on it while the meeting was on. */
  active: Set<string>
  /** Who did so in a discussion before Join opened. They read its notes, but nothing of the meeting. */
  early: Set<string>
  /** Who came by the room's link, or was let in. */
  letIn: Set<string>
  /** Who was checked in, and how it first happened. */
  checkedIn: Map<string, 'door' | 'link'>
  /** How many were added at the door with only a name. */
  walkIns: number
  /** Who has pressed a button to join the board, or voted, in any browser. */
  seatUsed: Set<string>
  votes: { by: string; topicId: string }[]
  /** Who had canceled when voting ended, and isn't back. */
  canceled: Set<string>
  /** Who has rated, and in which browser they last did so on the board. */
  rated: Map<string, User | undefined>
  /** The planted words in the notes that someone saved, and in those that are published. */
  saved: Set<string>
  published: Set<string>
  /** The planted words in notes that were shared by link. */
  shared: Set<string>
  /** Who has saved the notes. */
  editors: Set<string>
  /** The topics that the organizer has accepted for the event's emails. */
  accepted: Set<string>
  /** Who can't make it at the event's current start. */
  declined: Set<string>
  /** By person: when they were promised the notes for saying no. */
  promisedNotes: Map<string, number>
  /** Who said yes or no to “Show my name” for this event itself. */
  showsName: Map<string, boolean>
  /** Who has canceled before the start. The board hears of it when the worker runs. */
  withdrawn: Set<string>
  /** The guests who signed in while the board was closed, and haven't pressed “That’s me”. */
  unmerged: Set<string>
  /** The event was put off, and the board hasn't heard of it yet. */
  clearsBoard?: boolean
  /** The site's total after the last change, and everyone who was there then. */
  counted?: { total: number; people: Set<string> }
  /** The event after the step before. */
  before?: StoredEvent
}

/** What is known of an event's meeting. */
export function meetingOf(world: World, { id }: { id: string }): Meeting {
  const meeting: Meeting = world.meetings.get(id) ?? {
    ...{ chathamHouse: false, notesHidden: false, walkIns: 0, votes: [] },
    ...{ opened: new Set(), onBoard: new Set(), active: new Set(), seatUsed: new Set(), checkedIn: new Map() },
    ...{ early: new Set(), rated: new Map(), saved: new Set(), published: new Set(), editors: new Set() },
    ...{ accepted: new Set(), declined: new Set(), promisedNotes: new Map(), showsName: new Map() },
    ...{ withdrawn: new Set(), unmerged: new Set(), shared: new Set(), letIn: new Set(), canceled: new Set() },
  }
  world.meetings.set(id, meeting)
  return meeting
}

export const hasStarted = (event: StoredEvent): boolean => event.startsAt.getTime() <= Date.now()

export const isClosed = (event: StoredEvent): boolean => event.board?.stage === 'closed'

/** Join opens 15 minutes before the start. */
export const isJoinOpen = (event: StoredEvent): boolean => event.startsAt.getTime() - 15 * 60_000 <= Date.now()

/** Whether using the board now is taking part. That follows the clock, whatever a moderator has started. */
export const isOn = (event: StoredEvent): boolean =>
  isJoinOpen(event) && !isOver(event) && !isClosed(event) && event.notes?.status !== 'published'

export const isEarlyDiscussion = (event: StoredEvent): boolean =>
  !isJoinOpen(event) && !isClosed(event) && event.board?.phase === 'discussing'

export const tookPart = ({ active, checkedIn }: Meeting, name: string): boolean =>
  active.has(name) || checkedIn.has(name)

/** Records that someone has joined the board or acted on it. */
export function recordUse(world: World, event: StoredEvent, name: string): void {
  const { active, early, withdrawn } = meetingOf(world, event)
  withdrawn.delete(name)
  if (isOn(event)) active.add(name)
  else if (isEarlyDiscussion(event)) early.add(name)
}

const isUsedForMeeting = (before: StoredEvent, after: StoredEvent): boolean =>
  isJoinOpen(after) && before.board?.version !== after.board?.version && !(isClosed(before) && isClosed(after))

export function recordCheckIn({ checkedIn }: Meeting, name: string, by: 'door' | 'link'): void {
  if (!checkedIn.has(name)) checkedIn.set(name, by)
}

/** @param shown - what the organizer read before pressing the button */
export function recordAcceptedTopics(world: World, event: StoredEvent, shown: string | string[]): void {
  for (const { text } of wordsIn(world, shown)) meetingOf(world, event).accepted.add(text)
}

export function isAddedAtDoor(event: StoredEvent | undefined, person: Person): boolean {
  const rsvp = rsvpOf(event, person)
  return Boolean(rsvp?.seatedFrom ?? rsvp?.doorName)
}

/** Whether a person wants their name on the event's page. */
export function choseToBeNamed({ showsName, chathamHouse, before: event }: Meeting, person: Person): boolean {
  return showsName.get(person.name) ?? (person.remembersName === true && !chathamHouse && !isAddedAtDoor(event, person))
}

type StoredRsvp = ReturnType<typeof rsvpOf>

const isEndedByOrganizer = (rsvp: StoredRsvp): boolean => rsvp?.status === 'cancelled' && !rsvp.cancelledFrom
const isRemoved = (rsvp: StoredRsvp): boolean => isEndedByOrganizer(rsvp) && !rsvp?.awaitsApproval

/** Being removed, or canceling before the start, takes back taking part, also for a guest in a browser with the same link. */
function updateWithdrawals(world: World, before: StoredEvent, event: StoredEvent): void {
  const { active, early, rated, checkedIn, withdrawn } = meetingOf(world, event)

  for (const { name, account } of world.users) {
    const was = account && rsvpOf(before, account)
    if (!was || was.status === 'cancelled' || rsvpOf(event, account)?.status !== 'cancelled') continue
    if (hasStarted(event) && !isEndedByOrganizer(rsvpOf(event, account))) continue
    const missedOffer = was.offeredUntil !== null && was.offeredUntil.getTime() <= Date.now()
    if (missedOffer && !isEndedByOrganizer(rsvpOf(event, account))) continue

    checkedIn.delete(name)
    withdrawn.add(name)
    const guest = world.users.find((one) => !one.account && one.guestIds.get(event.id) === was.participantId)
    if (guest) withdrawn.add(guest.name)
  }
  if (!world.workerRuns) return

  for (const name of withdrawn) for (const people of [active, early, rated]) people.delete(name)
  withdrawn.clear()
}

const hasVotingEnded = ({ board }: StoredEvent): boolean => board?.phase === 'discussing' || board?.phase === 'closed'

/** The board looks who has canceled when voting ends. It hears who is back when the worker runs. */
function updateCanceled(world: World, before: StoredEvent, event: StoredEvent): void {
  const { canceled, checkedIn } = meetingOf(world, event)

  for (const { name, account } of world.users) {
    const hasCanceled = account && rsvpOf(event, account)?.status === 'cancelled' && !checkedIn.has(name)
    if (hasCanceled && !hasVotingEnded(before)) canceled.add(name)
    if (!hasCanceled && world.workerRuns && !isClosed(event)) canceled.delete(name)
  }
  if (!hasVotingEnded(event)) canceled.clear()
}

export const votesCount = ({ canceled, active, early }: Meeting, name: string): boolean =>
  !canceled.has(name) || active.has(name) || early.has(name)

/** A new day or format ends every “Can’t make it”. Any other change isn't sent to those people, even if they take it back later. */
function updateDeclines(world: World, before: StoredEvent, event: StoredEvent): void {
  const { declined } = meetingOf(world, event)
  if (before.date !== event.date || before.mode !== event.mode) declined.clear()
  if (before.revision === event.revision) return

  for (const { id, name } of world.people) if (declined.has(name)) world.untold.set(`${event.id} ${id}`, world.time)
}

/** Whether an event has moved into the future and to after its end, without published notes. */
const isPutOff = (before: StoredEvent, after: StoredEvent): boolean =>
  !hasStarted(after) && before.endsAt <= after.startsAt && after.notes?.status !== 'published'

/** Putting an event off clears its check-ins at once, and who used its board when the worker runs. */
function updatePostponement(world: World, before: StoredEvent, event: StoredEvent): void {
  const meeting = meetingOf(world, event)
  const onBoard = [meeting.active, meeting.early, meeting.rated]

  if (isPutOff(before, event)) {
    meeting.checkedIn.clear()
    meeting.walkIns = 0
    meeting.clearsBoard = onBoard.some(({ size }) => size > 0)
  }
  if (!meeting.clearsBoard || !world.workerRuns) return

  for (const people of [...onBoard, meeting.letIn]) people.clear()
  meeting.clearsBoard = false
}

/** Records what the last step caused besides its own act. */
export function recordMeetings(world: World): void {
  for (const event of world.events) {
    const meeting = meetingOf(world, event)
    if (meeting.before) updatePostponement(world, meeting.before, event)
    if (meeting.before && isUsedForMeeting(meeting.before, event)) meeting.early.clear()
    if (meeting.before) updateDeclines(world, meeting.before, event)
    if (meeting.before) updateWithdrawals(world, meeting.before, event)
    if (meeting.before) updateCanceled(world, meeting.before, event)
    meeting.before = event
    // Undo changes these too, so they are read from the event. But only some people may loosen them.
    for (const setting of ['chathamHouse', 'notesHidden'] as const)
      if (event[setting] || world.mayLoosen === event.id) meeting[setting] = event[setting]
    for (const word of world.words) {
      if (!word.held || !event.board?.texts.some(({ text }) => text === word.text)) continue
      word.held = false
      meeting.onBoard.add(word.by)
    }
  }
}

/** How many came by the season's own record, counted as “Attendance” in docs/events.md says. Null if there is no count. */
export function countHeads(world: World, event: StoredEvent): number | null {
  const { active, checkedIn, walkIns, unmerged } = meetingOf(world, event)
  // Until “That’s me”, the board knows someone who has signed in only by their typed name.
  const isKnown = (name: string, account: { id: string }) =>
    checkedIn.has(name) || (active.has(name) && !unmerged.has(name) && !isRemoved(rsvpOf(event, account)))
  const members = world.users.flatMap(({ name, account }) => (account && isKnown(name, account) ? account : []))
  const arrived = members.filter(({ name }) => checkedIn.has(name))
  const hasDoor = walkIns > 0 || arrived.some(({ name }) => checkedIn.get(name) === 'door')
  const removed = world.users.filter(
    ({ name, account }) => account && active.has(name) && !unmerged.has(name) && isRemoved(rsvpOf(event, account)),
  )
  const activeCount = active.size - removed.length
  // Undo changes the people on paper too, so they are read from the board.
  const onBoard = activeCount > 0 ? activeCount + (event.board?.paperVoters ?? 0) : 0
  if (!hasDoor && onBoard < 2 && !(event.mode === 'online' && arrived.length > 0)) return null

  const plusOnes = arrived
    .flatMap((member) => rsvpOf(event, member) ?? [])
    .reduce((sum, rsvp) => sum + Math.min(rsvp.plusOnes, rsvp.plusOnesCame ?? rsvp.plusOnes), 0)
  const heads = Math.max(members.length + walkIns + plusOnes, onBoard)
  return hasDoor || heads > 1 ? heads : null
}
