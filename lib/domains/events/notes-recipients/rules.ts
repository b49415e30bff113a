import { dayMs, minuteMs } from '#lib/time/lengths'

/** In ms: notes that are published later than this after the event are not emailed to its guests. */
export const thanksWindowMs = 30 * dayMs

/** In ms: how long emails with the notes wait after publishing or sharing in Organize, so that a mistake can be corrected. */
export const notesEmailWaitMs = 10 * minuteMs

/** How many people are still to get an email with the notes. No one is counted twice. */
export type RecipientCounts = {
  /** They had a seat, or came and read the board's private notes. */
  guests: number
  /** They asked for the notes, couldn't make it, stayed on the waitlist or looked on. They get only published notes. */
  others: number
  /** Subscribers whom an organizer has added. */
  added: number
}

/**
 * How many subscribers would get no email unless they are added: `count` while the notes are shared or published as now, or once a
 * draft is shared. `ifPublished` can be lower, since publishing also emails `others`.
 */
export type SubscriberOffer = { count: number; ifPublished: number }

/** `isQueued` is true if the emails are already scheduled. `waitsUntil` is set while they wait for corrections. */
export type PendingNotesEmails = RecipientCounts & {
  isQueued: boolean
  waitsUntil: Date | null
  offer: SubscriberOffer | null
}

/** Why someone is due an event's notes. prisma/sql/notes-recipients.sql explains each. */
type Reason = 'guest' | 'waitlist' | 'declined' | 'asked' | 'added' | 'addable'

/** How many people have exactly these reasons. */
export type Recipients = { reasons: Reason[]; count: number }

const onlyIfPublished: Reason[] = ['waitlist', 'declined', 'asked']

/** The reasons that bring an email while the notes have this audience. */
export function reasonsForEmail(isPublished: boolean): Reason[] {
  return isPublished ? ['guest', 'added', ...onlyIfPublished] : ['guest', 'added']
}

const hasAny = ({ reasons }: Recipients, ...wanted: Reason[]) => wanted.some((reason) => reasons.includes(reason))

const totalOf = (due: Recipients[]) => due.reduce((total, { count }) => total + count, 0)

/** The one count that has these people, or null if they get no email. */
function groupOf(people: Recipients, isPublished: boolean): keyof RecipientCounts | null {
  if (hasAny(people, 'guest')) return 'guests'

  const isAdded = hasAny(people, 'added')
  if (isAdded && !isPublished) return 'added'
  if (hasAny(people, ...onlyIfPublished)) return 'others'

  return isAdded ? 'added' : null
}

export function recipientCountsOf(due: Recipients[], isPublished: boolean): RecipientCounts {
  const countOf = (group: keyof RecipientCounts) =>
    totalOf(due.filter((people) => groupOf(people, isPublished) === group))

  return { guests: countOf('guests'), others: countOf('others'), added: countOf('added') }
}

/** Null if there is no one to add. */
export function subscriberOfferOf(due: Recipients[], isPublished: boolean): SubscriberOffer | null {
  const countMissed = (reaching: Reason[]) =>
    totalOf(due.filter((people) => hasAny(people, 'addable') && !hasAny(people, ...reaching)))

  const count = countMissed(reasonsForEmail(isPublished))
  return count > 0 ? { count, ifPublished: countMissed(reasonsForEmail(true)) } : null
}

/** How many people get an email while the notes have this audience. */
export function countReached({ guests, others, added }: RecipientCounts, isPublished: boolean): number {
  return guests + added + (isPublished ? others : 0)
}
