import { perLanguage } from '#lib/language'
import { joinWithAnd } from '#lib/text/wording'
import { t, tIn } from '#lib/translation/t'
import { type EventRole, eventRoles } from './rules.ts'

export const roleNames = perLanguage(
  (): Readonly<Record<EventRole, { one: string; many: string }>> => ({
    moderator: { one: t('Moderator'), many: t('Moderators') },
    'note-taker': { one: t('Note-taker'), many: t('Note-takers') },
    host: { one: t('Host'), many: t('Hosts') },
    speaker: { one: t('Speaker'), many: t('Speakers') },
  }),
)

/** The wording of each role: a button label, its name in a list of tasks, and a description. */
export const roleWords = perLanguage(
  (): Readonly<Record<EventRole, { button: string; doing: string; about: string }>> => ({
    moderator: {
      button: t('Moderate'),
      doing: tIn('task in a list, may be a noun', 'moderating'),
      about: t('Runs the board and keeps time.'),
    },
    'note-taker': {
      button: t('Take notes'),
      doing: tIn('task in a list, may be a noun', 'taking notes'),
      about: t('Writes down what comes up.'),
    },
    host: {
      button: tIn('verb', 'Host'),
      doing: tIn('task in a list, may be a noun', 'hosting'),
      about: t('Welcomes people and helps them settle in.'),
    },
    speaker: {
      button: t('Speak'),
      doing: tIn('task in a list, may be a noun', 'speaking'),
      about: t('Opens with a short talk or a question.'),
    },
  }),
)

/** Roles as a list of tasks, such as "taking notes and speaking". */
export function rolesPhrase(roles: readonly EventRole[]): string {
  return joinWithAnd(roles.map((role) => roleWords()[role].doing))
}

const roleCountTexts: Record<EventRole, (count: number) => string> = {
  moderator: (count) => t('{count, plural, one {# moderator} other {# moderators}}', { count }),
  'note-taker': (count) => t('{count, plural, one {# note-taker} other {# note-takers}}', { count }),
  host: (count) => t('{count, plural, one {# host} other {# hosts}}', { count }),
  speaker: (count) => t('{count, plural, one {# speaker} other {# speakers}}', { count }),
}

/** The open roles as a phrase, such as "1 host and 2 speakers"; empty if no one is needed. */
export function openRolesPhrase(open: Readonly<Record<EventRole, number>>): string {
  const needed = eventRoles.filter((role) => open[role] > 0)
  return joinWithAnd(needed.map((role) => roleCountTexts[role](open[role])))
}

export type RoleView = {
  role: EventRole
  /** How many more people the role needs. */
  open: number
  /** The people who agreed to be named. */
  names: string[]
  /**
   * The viewer's own state in this role; null if they don't have it. `agreed` means that they may be named, and `waits`
   * that an organizer has yet to accept them.
   */
  mine: { agreed: boolean; waits: boolean } | null
}

export type EventWithOpenRoles = {
  id: string
  slug: string
  title: string
  startsAt: Date
  timeZone: string
  /** The open roles as a phrase, such as "1 host and 2 speakers". */
  needed: string
}

/** Someone with a role, for organizers and moderators of the event. */
export type RoleHolderView = {
  role: EventRole
  personId: string
  name: string
  /** The person's email address. Null unless the viewer is an organizer. */
  email: string | null
  /** Whether they still have to be accepted by an organizer. */
  waits: boolean
  hasSeat: boolean
}

/** Who moderates an event, for organizers. */
export type Moderation = {
  /** Someone who has no name yet is listed by their email address. */
  names: string[]
  /** How many more moderators the event asks for. */
  missing: number
  /** Whether a volunteer waits for an organizer's answer. */
  hasOffer: boolean
}
