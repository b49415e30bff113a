import { isOver, type StoredEvent, type World } from '#tests/season/world'

/** Who came to an event and what they did there, by the names of users. */
export type Meeting = {
  /** The privacy as people who may do so have chosen it. */
  chathamHouse: boolean
  notesHidden: boolean
  /** Who has opened the board. */
  opened: Set<string>
  /** Who is on the board, also by a topic in their RSVP. */
  onBoard: Set<string>
  /** Who did anything on the board while the meeting was on. No one else can have taken part there. */
  active: Set<string>
  /** Who joined the board while the event ran, and so took part for certain. */
  joined: Set<string>
  checkedIn: Set<string>
  walkIns: number
  rated: Set<string>
  /** The planted words in the notes that someone saved, and in those that are published. */
  saved: Set<string>
  published: Set<string>
  /** Who has saved the notes. */
  editors: Set<string>
  /** The event after the step before. */
  before?: StoredEvent
}

/** What is known of an event's meeting. */
export function meetingOf(world: World, { id }: { id: string }): Meeting {
  const meeting = world.meetings.get(id) ?? {
    ...{ chathamHouse: false, notesHidden: false, walkIns: 0 },
    ...{ opened: new Set(), onBoard: new Set(), active: new Set(), joined: new Set(), checkedIn: new Set() },
    ...{ rated: new Set(), saved: new Set(), published: new Set(), editors: new Set() },
  }
  world.meetings.set(id, meeting)
  return meeting
}

export const hasStarted = (event: StoredEvent): boolean => event.startsAt.getTime() <= Date.now()

export const isClosed = (event: StoredEvent): boolean => event.board?.stage === 'closed'

/** Whether a meeting may be on. A moderator can begin it before its start. */
export const isOn = (event: StoredEvent): boolean =>
  !isOver(event) && !isClosed(event) && (hasStarted(event) || event.board?.stage === 'running')

/** Whether an event that had begun has moved to after its end, without published notes. */
const isPutOff = (before: StoredEvent, after: StoredEvent): boolean =>
  hasStarted(before) && !hasStarted(after) && before.endsAt <= after.startsAt && after.notes?.status !== 'published'

/** Records what the last step caused besides its own act. */
export function recordMeetings(world: World): void {
  for (const event of world.events) {
    const meeting = meetingOf(world, event)
    if (meeting.before && isPutOff(meeting.before, event)) {
      for (const people of [meeting.active, meeting.joined, meeting.checkedIn, meeting.rated]) people.clear()
      meeting.walkIns = 0
    }
    meeting.before = event
    // Undo changes these too, so they are read from the event. But only some people may loosen them.
    for (const setting of ['chathamHouse', 'notesHidden'] as const)
      if (event[setting] || world.mayLoosen === event.id) meeting[setting] = event[setting]
    for (const word of world.words) {
      if (!word.held || !event.board?.texts.some(({ text }) => text === word.text)) continue
      word.held = false
      meeting.onBoard.add(word.by)
      if (isOn(event)) meeting.active.add(word.by)
    }
  }
}
