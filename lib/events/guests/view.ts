import type { Answer } from '../rules-questions.ts'
import type { SeatMode } from '../schema.ts'
import type { RsvpState, RsvpStatus } from './rules.ts'

/** What lists call each state. */
export const stateNames: Readonly<Record<RsvpState, string>> = {
  going: 'Going',
  offered: 'Seat offered',
  waitlisted: 'On the waitlist',
  'to-approve': 'To approve',
  cancelled: 'Canceled',
  declined: 'Declined',
  removed: 'Removed',
  blocked: 'Blocked',
}

export const guestsShown = [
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
/** `came`: known to have come. `absent`: had a seat and is not, although others were checked in. */
export type GuestsShown = (typeof guestsShown)[number]

/** `order`: guests with a seat, the waitlist in order, cancellations. `latest`: the last RSVP first. */
export const guestSorts = ['order', 'name', 'latest'] as const
export type GuestSort = (typeof guestSorts)[number]

/** `search` has words of a name, or for organizers of an email address. */
export type GuestsWish = { search: string; show: GuestsShown; sort: GuestSort; page: number }

/** An RSVP with its person, for organizers and the event's moderators. */
export type DeskGuest = {
  /** The person's id. */
  id: string
  name: string
  /** Null for everyone but organizers. */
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
  /** As in `MyRsvp`. */
  mode: SeatMode | null
  wanted: SeatMode | null
  /** How many people they bring along. */
  plusOnes: number
  answers: Answer[]
  /** Their topics that wait for approval. None under the Chatham House Rule. */
  heldTopics: string[]
  offeredUntil: Date | null
}

/** What to call a guest in a list. Someone whom an organizer invited to moderate may have no name. */
export function nameOf({ name, email }: { name: string; email: string | null }): string {
  return name || email || 'No name yet'
}

export type GuestsPage = {
  guests: DeskGuest[]
  page: number
  pages: number
  /** The number of search results. */
  found: number
  /** Whether no one matches the search, so that the list has people with similar names instead. */
  similar: boolean
  /** Of RSVPs; people whom guests bring along are not in them. */
  counts: Record<GuestsShown, number>
  /** How many more people filled in the form, and have not confirmed. */
  unconfirmed: number
  /** The number of guests on earlier pages. */
  before: number
}

/** How many RSVPs the list to approve shows at once. */
export const mostToApprove = 100
