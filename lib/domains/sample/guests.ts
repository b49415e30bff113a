import { sampleGuestDomain } from '#domains/mail/rules'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { slugFrom } from '#lib/text/slugs'
import { dayMs } from '#lib/time/lengths'
import { comments, guestNames } from '#prisma/seed/people'
import type { Member } from './simulated-board.ts'
import * as store from './store.ts'

const guests = guestNames.map((name) => ({
  name,
  email: `${slugFrom(name, 60)}@${sampleGuestDomain}`,
  role: 'member' as const,
  timeZone: 'America/Los_Angeles',
}))

/** The sample's guests, in the order in which they first came. Creates them if the site has none. */
export async function ensureSampleGuests(tx: Tx): Promise<Member[]> {
  const emails = guests.map(({ email }) => email)
  const found = await store.findPeople(tx, emails)
  if (found.length > 0) return found
  await store.createPeople(tx, guests)
  return store.findPeople(tx, emails)
}

/**
 * The running total of distinct guests for each month of the past year. Any remaining guests are first-timers at the
 * upcoming event.
 */
const guestsByMonth = [4, 6, 9, 10, 13, 16, 17, 19, 23, 26, 28, 32]

/** The guests who first came in the nth month. */
export const firstTimersOfMonth = (nth: number): { name: string; email: string }[] =>
  guests.slice(guestsByMonth[nth - 1] ?? 0, guestsByMonth[nth])

/** The guests of the nth month: its first-timers and some returning guests. The earliest guests return most often. */
export function guestsOfMonth(all: readonly Member[], nth: number): Member[] {
  const before = nth === 0 ? 0 : (guestsByMonth[nth - 1] ?? all.length)
  const returns = (at: number) => (at < 6 ? (at + nth) % 4 > 0 : (at * 7 + nth * 3) % 5 === 0)
  return all.slice(0, guestsByMonth[nth]).filter((_, at) => at >= before || returns(at))
}

/** Builds a sample RSVP with the status `going`. Two of three guests let the event's page show their name. */
export function buildSampleRsvpRow(eventId: string, { id: personId }: Member, at: number, savedAt: Date) {
  const createdAt = new Date(savedAt.getTime() + at)
  return { id: newId(), eventId, personId, status: 'going' as const, named: at % 3 < 2, createdAt, queuedAt: createdAt }
}

const ratings = [5, 4, 5, null, 4, 5, 3, null, 5, 4, 4]

/** The RSVPs of the nth past event, with check-ins and ratings. `members` always attend. */
export function buildPastEventRsvpRows(
  { nth, ...event }: { id: string; nth: number; startsAt: Date; endsAt: Date; mode: string },
  members: readonly Member[],
  all: readonly Member[],
) {
  const invited = guestsOfMonth(all, nth)
  const weekBefore = new Date(event.startsAt.getTime() - 7 * dayMs)
  return [...invited, ...members].map((person, at) => {
    const seat = buildSampleRsvpRow(event.id, person, at, weekBefore)
    if (at < invited.length && (at + nth) % 5 === 4) return seat
    return {
      ...seat,
      cameAt: event.startsAt,
      cameOnline: event.mode === 'online',
      thankedAt: event.endsAt,
      rating: ratings[(at * (1 + (nth % 3)) + nth) % ratings.length] ?? null,
      comment: at === 1 ? (comments[nth % comments.length] ?? null) : null,
    }
  })
}
