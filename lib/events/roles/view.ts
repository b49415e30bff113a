import { withAnd } from '../../wording.ts'
import { type EventRole, eventRoles } from './rules.ts'

/** The name of a role, with its plural. */
export const roleNames: Readonly<Record<EventRole, { one: string; many: string }>> = {
  moderator: { one: 'Moderator', many: 'Moderators' },
  'note-taker': { one: 'Note-taker', many: 'Note-takers' },
  host: { one: 'Host', many: 'Hosts' },
  speaker: { one: 'Speaker', many: 'Speakers' },
}

/** What someone with a role does: on a button, after "to", after "You’re", and as an explanation. */
export const roleWords: Readonly<Record<EventRole, { button: string; act: string; doing: string; about: string }>> = {
  moderator: { button: 'Moderate', act: 'moderate', doing: 'moderating', about: 'Runs the board and keeps time.' },
  'note-taker': { button: 'Take notes', act: 'take notes', doing: 'taking notes', about: 'Writes down what comes up.' },
  host: { button: 'Host', act: 'host', doing: 'hosting', about: 'Welcomes people and helps them settle in.' },
  speaker: { button: 'Speak', act: 'speak', doing: 'speaking', about: 'Opens with a short talk or a question.' },
}

/** "taking notes and speaking". */
export function doingWords(roles: readonly EventRole[]): string {
  return withAnd(roles.map((role) => roleWords[role].doing))
}

/** "1 host and 2 speakers"; empty if no one is needed. */
export function neededWords(open: Readonly<Record<EventRole, number>>): string {
  const needed = eventRoles.filter((role) => open[role] > 0)
  return withAnd(
    needed.map((role) => `${open[role]} ${roleNames[role][open[role] === 1 ? 'one' : 'many'].toLowerCase()}`),
  )
}

/** A role on an event's page. */
export type RoleView = {
  role: EventRole
  /** How many more people it needs. */
  open: number
  /** The people who agreed to be named. */
  names: string[]
  /** Whether the viewer has it, agreed to be named, and still has to be accepted by an organizer, as moderators and hosts do. */
  mine: { agreed: boolean; waits: boolean } | null
}

/** An upcoming event that needs people. */
export type WantingView = {
  id: string
  slug: string
  title: string
  startsAt: Date
  timeZone: string
  /** "1 host and 2 speakers". */
  needed: string
}

/** Someone with a role, for organizers and moderators of the event. */
export type HolderView = {
  role: EventRole
  personId: string
  name: string
  /** Null for everyone but organizers. */
  email: string | null
  /** Whether they still have to be accepted by an organizer. */
  waits: boolean
  hasSeat: boolean
}
