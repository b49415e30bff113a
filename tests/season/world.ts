import type { Choices } from '#domains/events/changes/schema'
import type { Admission } from '#domains/site/view'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event, Rsvp } from '#lib/db/generated/client'
import type { Mail } from '#tests/season/inbox'
import type { Meeting } from '#tests/season/meetings'
import type { Twin } from '#tests/season/oracles/twins'
import type { LinkUser, User } from '#tests/season/users'
import type { Word } from '#tests/season/words'

/** The members. Names are planted words. */
export const names = ['Anaquill', 'Benquill', 'Cleoquill', 'Devquill', 'Eliquill'] as const
export type Name = (typeof names)[number]

/** Members whom no step draws by name. Without them, hardly an invitation would stay unanswered. */
export const quietNames = ['Ivyquill', 'Joyquill']
export const isQuiet = ({ name }: Person): boolean => quietNames.includes(name)

/** They come with just a name. */
export const guestNames = ['Fayquill', 'Gusquill', 'Hedyquill'] as const

/** Two of them differ only in the house number. */
export const places = [
  '12 Main Street, Springfield',
  '480 Main Street, Springfield',
  '“Café Größe” (2nd fl.); 東京 ☕️',
] as const

/** A member of the community, with what they chose and received. */
export type Person = Member & {
  blocked: boolean
  unsubscribed: boolean
  /** The last time at which they were unsubscribed or blocked. */
  offListAt?: number
  /** Whether they chose “Show it at future events too”. */
  remembersName?: boolean
  inbox: Mail[]
}

/** An event as it is stored. `helpers` have a role, and include the `moderators`. Both are ids of people. */
export type StoredEvent = Event & {
  rsvps: Rsvp[]
  helpers: string[]
  moderators: string[]
  roles: { personId: string; role: string }[]
  walkIns: number
  board: StoredBoard | null
  notes: { status: string; revision: number; feedId: string | null; isEmptyDraft: boolean; hasReaders: boolean } | null
}

/** `texts` are its topics, notes and takeaways. */
type StoredBoard = {
  version: number
  admission: Admission
  stage: string
  phase: string
  closedAt: Date | null
  deputyId: string | null
  paperVoters: number
  participants: { id: string; personId: string | null; hidden: boolean; joinedAt: Date }[]
  texts: { id: string; text: string; hidden: boolean }[]
}

/** What the people of a season did and know. The invariants compare the site with it. */
export type World = {
  /** When the current step began, in ms since 1970. */
  time: number
  workerRuns: boolean
  /** When the worker last looked for reminders and invitations that are due. */
  remindedAt: number
  /** What the organizer chose, if the current step changes events. */
  choices: Choices | null
  /** The event whose privacy the current step may loosen. */
  mayLoosen: string | null
  /** The person whom the current step may seat over the limit. */
  mayExceedLimit: string | null
  organizer: Member
  people: Person[]
  /** Everyone: the organizer, the members, guests and others. */
  users: User[]
  /** The members' laptops, and the browsers in which a stranger has pressed a member's button. */
  linkUsers: LinkUser[]
  /** Who typed what. */
  words: Word[]
  wordsMade: number
  /** By event. */
  meetings: Map<string, Meeting>
  twin: Twin
  /** The closings, ends, publications and deletions at the last check. */
  milestones: string[]
  seriesId: string
  weekly: boolean
  events: StoredEvent[]
  /** The names of the place of each door code. */
  doorCodes: Map<string, string[]>
  /** By event: when an organizer last changed it without emailing. */
  changedQuietly: Map<string, number>
  /** By event and person: when they last had no claim to news as an invited person. */
  untold: Map<string, number>
  /** By RSVP without a seat: the place that its guest switched to, or null for online. No email repeats that. */
  switchedTo: Map<string, { place: string | null; at: number }>
  /** By event: the fields that were edited on it alone. */
  editedByHand: Map<string, string[]>
  /** By event: its questions when a guest first opened its form. */
  firstQuestions: Map<string, string>
  /** The events whose invitation the chat got, and whether it had all its messages after the last step. */
  chat: { invitedTo: Set<string>; isUpToDate: boolean }
  /** The weeks or months of the series that were skipped or canceled. */
  calledOff: Set<string>
  /** The events that an organizer restored or published one by one, which they may do after the series' end too. */
  openedByHand: Set<string>
  /** For each event, who had a role when it was last canceled. */
  helpersAtCancellation: Map<string, string[]>
  /** What happened so far, in words. */
  history: string[]
  /** The kinds of steps that the site has accepted. */
  succeeded: Set<string>
}

/** Reads all events in order of date, without the site's own queries. */
export async function readEvents(): Promise<StoredEvent[]> {
  const [row] = await db().$queryRaw<{ events: string | null }[]>`
    SELECT json_agg(e ORDER BY "startsAt", "createdAt")::text AS events FROM (
      SELECT e.*, ARRAY(SELECT r FROM "Rsvp" r WHERE r."eventId" = e."id" ORDER BY r."id") AS rsvps, m.ids AS moderators,
             m.ids || ARRAY(SELECT "personId" FROM "EventRole" WHERE "eventId" = e."id" AND "role" <> 'moderator') AS helpers,
             ARRAY(SELECT json_build_object('personId', "personId", 'role', "role") FROM "EventRole"
               WHERE "eventId" = e."id" ORDER BY "personId", "role") AS roles,
             (SELECT count(*) FROM "WalkIn" WHERE "eventId" = e."id") AS "walkIns",
             (SELECT to_json(n) FROM (SELECT "status", "revision", "feedId", "fromBoard" AND "markdown" = '' AS "isEmptyDraft",
                    "status" = 'published' OR "sharedAt" IS NOT NULL AS "hasReaders"
               FROM "Notes" WHERE "eventId" = e."id") n) AS notes,
             (SELECT to_json(b) FROM (
               SELECT "version", "admission", "stage", "phase", "closedAt", "deputyId", "paperVoters",
                      ARRAY(SELECT to_json(p) FROM (
                        SELECT "id", "personId", "hidden", "joinedAt" FROM "Participant"
                         WHERE "boardId" = e."id" ORDER BY "id") p) AS participants,
                      ARRAY(SELECT to_json(t) FROM (
                        SELECT "title" AS text, "id", "hidden" FROM "Topic" WHERE "boardId" = e."id"
                        UNION SELECT "text", "id", "hidden" FROM "Line" WHERE "boardId" = e."id" ORDER BY 1) t) AS texts
                 FROM "Board" WHERE "id" = e."id") b) AS board
        FROM "Event" e, LATERAL (SELECT ARRAY(SELECT "personId" FROM "EventModerator" WHERE "eventId" = e."id") AS ids) m) e`
  return JSON.parse(row?.events ?? '[]', (key, value) => (value && /(?:At|Until)$/.test(key) ? new Date(value) : value))
}

/** Remembers the organizer's choices for the events that the current step changed. */
export function noteChoices(world: World, earlier: StoredEvent[]): void {
  for (const person of world.people) if (person.unsubscribed || person.blocked) person.offListAt = world.time
  for (const { id, revision, place, helpers, status } of world.events) {
    const before = earlier.find((event) => event.id === id)
    if (before && before.status !== 'cancelled' && status === 'cancelled')
      world.helpersAtCancellation.set(id, before.helpers)
    if (!before || before.revision === revision) continue
    // People with a role get the email about their role instead.
    const untold = world.choices?.emailInvited === false ? world.people.map((one) => one.id) : helpers
    for (const personId of untold) world.untold.set(`${id} ${personId}`, world.time)
    if (world.choices?.emailGuests === false) world.changedQuietly.set(id, world.time)
    if (!world.choices?.samePlace || !before.place || !place) continue
    for (const places of world.doorCodes.values()) if (places.includes(before.place)) places.push(place)
  }
}

/** It depends on what happened before, so the oracle `runningOver` checks it after each step. */
export const overAt = (event: StoredEvent): number => event.overAt.getTime()

export const isOver = (event: StoredEvent): boolean => overAt(event) <= Date.now()

export const labelOf = (event: Event): string => `“${event.title}” (${event.date} ${event.startTime})`

export const rsvpOf = (event: StoredEvent | undefined, person: { id: string }): Rsvp | undefined =>
  event?.rsvps.find(({ personId }) => personId === person.id)

/** Whether this RSVP, or someone without one, can attend in this way. */
export function attends(event: Event, rsvp: Rsvp | undefined, way: 'in-person' | 'online'): boolean {
  if (event.separateSeats && rsvp) return (rsvp.mode ?? 'in-person') === way
  return event.mode === 'hybrid' || event.mode === way
}

/** The date that many days later. */
export function addDays(date: string, days: number): string {
  return new Date(Date.parse(date) + days * 86_400_000).toISOString().slice(0, 10)
}

/** The month of a date of the series, or the Monday of its week. */
export function periodOf({ weekly }: World, date: string): string {
  return weekly ? addDays(date, -((new Date(date).getUTCDay() + 6) % 7)) : date.slice(0, 7)
}
