import type { RsvpState, RsvpStatus } from '#domains/events/rules-guest-state'
import type { Answer, Question } from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { perLanguage } from '#lib/language'
import type { PagePosition } from '#lib/paging'
import { t } from '#lib/translation/t'

export const guestStateLabels = perLanguage(
  (): Readonly<Record<RsvpState, string>> => ({
    going: t('Going'),
    offered: t('Seat offered'),
    waitlisted: t('On the waitlist'),
    'to-approve': t('To approve'),
    cancelled: t('Canceled'),
    declined: t('Declined'),
    removed: t('Removed'),
    blocked: t('Blocked'),
  }),
)

export const guestListFilters = [
  'all',
  'going',
  'waitlisted',
  'to-approve',
  'cancelled',
  'declined',
  'removed',
  'blocked',
  'came',
  'absent',
] as const
/** A filter of the guest list. `came`: known to have attended. `absent`: a no-show at an event with check-ins. */
export type GuestListFilter = (typeof guestListFilters)[number]

/** Whether a filter counts the people who came without an RSVP or email address. */
export const includesWalkIns = (show: GuestListFilter): boolean => ['all', 'going', 'came'].includes(show)

/** The filters for invited people, with the answer that each lists. The filter `declined` is for RSVPs. */
export const inviteeFilters = [
  { show: 'cant-make-it', answer: 'declined' },
  { show: 'no-answer', answer: 'unanswered' },
] as const
export type InviteeFilter = (typeof inviteeFilters)[number]

/** The ways to sort a guest list. `order`: seated guests, then waitlist, then cancellations. `latest`: newest first. */
export const guestSorts = ['order', 'name', 'latest'] as const
export type GuestSort = (typeof guestSorts)[number]

/** The options of a guest list. `search` matches names, and for organizers also email addresses. */
export type GuestListOptions = { search: string; show: GuestListFilter; sort: GuestSort; page: number }

/** An RSVP with its person, for organizers and the event's moderators. */
export type ManagedGuest = {
  /** The person's id. */
  id: string
  name: string
  /** The guest's email address. Null unless the viewer is an organizer. */
  email: string | null
  state: RsvpState
  status: RsvpStatus
  askedAt: Date
  /** Whether they were checked in, joined online, or took part on the board. */
  came: boolean
  /** When they were checked in, or joined online. */
  cameAt: Date | null
  /** Whether they joined online, by their personal link. */
  cameOnline: boolean
  /** Whether they answered “Still coming?” with yes. */
  stillComing: boolean
  /** How the guest attends, if in-person and online seats are separate. `wanted` is set while they wait to switch. */
  mode: SeatMode | null
  wanted: SeatMode | null
  plusOnes: number
  /** How many of them stayed home, according to the check-in. */
  plusOnesAtHome: number
  answers: Answer[]
  /** For a regular who has saved no answers for this event: their latest in its series. */
  earlierAnswers?: Answer[]
  /** The guest's topics that are held back until the RSVP is approved. Empty under the Chatham House Rule. */
  heldTopics: string[]
  offeredUntil: Date | null
}

export type PeopleOfFilter = {
  questions: readonly Question[]
  guests: readonly ManagedGuest[]
  /** The guest's name for each plus-one who isn't with them, and so isn't among their `plusOnes`. */
  guestsOfPlusOnesApart: readonly string[]
  /** Those who came without an RSVP or email address. */
  walkIns: readonly { name: string; cameAt: Date }[]
}

/** What to call a guest in a list. Someone whom an organizer invited to moderate may have no name. */
export function guestDisplayName({ name, email }: { name: string; email: string | null }): string {
  return name || email || t('No name yet')
}

export function stayedHomeText(count: number): string {
  return t('{count, plural, one {# plus-one} other {# plus-ones}} stayed home', { count })
}

export type GuestsPage = PagePosition & {
  guests: ManagedGuest[]
  found: number
  /** Whether no one matches the search, so that the list has people with similar names instead. */
  similar: boolean
  /** The number of RSVPs for each filter, without plus-ones. */
  counts: Record<GuestListFilter, number>
  /** The number of people for each filter, with plus-ones and walk-ins. */
  people: Record<GuestListFilter, number>
  /** How many people submitted the RSVP form but haven't confirmed it. They aren't in `guests`. */
  unconfirmed: number
  /** The number of guests on earlier pages. */
  before: number
}

/** The most RSVPs that the approval list shows at once. */
export const maxToApprove = 100
