import { requestRsvp } from '#domains/events/rsvp/commands'
import { rsvpLinkExpiry, rsvpTokenScope } from '#domains/events/rules'
import { createSession } from '#domains/people/person/store'
import type { Member } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db, transaction } from '#lib/db/client'
import type { Event, Person, Prisma, RsvpRequest } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import type { Result } from '#lib/result'
import { meetingRow } from '#tests/support/community/meeting'

export const hour = 3_600_000
export const day = 24 * hour

export const fromNow = (ms: number): Date => new Date(Date.now() + ms)

/** The value of a successful result; fails on a refusal. */
export function valued<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(`${result.failure.code}: ${result.failure.message}`)
  return result.value
}

/** The code of a refusal, or `ok`. */
export function codeOf(result: Result<unknown>): string {
  return result.ok ? 'ok' : result.failure.code
}

/** Creates a published event, a week ahead, with unlimited seats. */
export async function anEvent(change: Partial<Prisma.EventUncheckedCreateInput> = {}): Promise<Event> {
  const ahead = { startsAt: fromNow(7 * day), endsAt: fromNow(7 * day + hour), joinUrl: 'https://example.org/room' }
  return db().event.create({ data: meetingRow({ ...ahead, ...change }) })
}

/** Creates a person with a confirmed address. */
export async function aPerson(name: string, change: Partial<Prisma.PersonUncheckedCreateInput> = {}): Promise<Person> {
  return db().person.create({ data: { id: newId(), name, email: `${name.toLowerCase()}@example.org`, ...change } })
}

/** Creates a person with a session. */
export async function aMember(name: string, role: 'member' | 'organizer' = 'member'): Promise<Member> {
  const { id, email, timeZone } = await aPerson(name, { role })
  const sessionId = await transaction((tx) => createSession(tx, id, 'a test', new Date()))
  return { kind: 'member', id, name, email, role, timeZone, sessionId }
}

/** Submits the RSVP form for this address. Returns the request's row and the token in its mail. */
export async function aRequest(
  event: Event,
  email: string,
  wish: { name?: string; topic?: string } = {},
): Promise<{ request: RsvpRequest; link: string }> {
  const { name = email.split('@')[0] ?? email, topic } = wish
  const before = await db().rsvpRequest.findMany({ where: { email }, select: { id: true } })
  valued(await requestRsvp(event.slug, { name, email, topic }))
  const request = await db().rsvpRequest.findFirstOrThrow({
    where: { email, id: { notIn: before.map(({ id }) => id) } },
  })
  return { request, link: linkOf(event, request.id, email) }
}

/** The token in a mail about this request or RSVP. */
export function linkOf(event: Event, id: string, email: string, generation = 0): string {
  return makeToken(id, rsvpLinkExpiry(event.endsAt), rsvpTokenScope({ eventId: event.id, email, generation }))
}

/** The RSVPs of an event, sorted by email address. */
export async function rsvpsOf(event: Event) {
  return db().rsvp.findMany({
    where: { eventId: event.id },
    include: { person: true },
    orderBy: { person: { email: 'asc' } },
  })
}
