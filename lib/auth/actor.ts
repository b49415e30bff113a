/** A signed-in person, read from the database for each request. */
export type Member = {
  kind: 'member'
  id: string
  name: string
  email: string
  role: 'member' | 'organizer'
  timeZone: string | null
  sessionId: string
}

/** The visitor or member who makes a request. It is the first argument of queries and commands that need it. */
export type Actor = { kind: 'visitor' } | Member

export const visitor: Actor = { kind: 'visitor' }

/** The time zone in the actor's settings. Null means that the device's time zone is used. */
export function timeZoneOfActor(actor: Actor): string | null {
  return actor.kind === 'member' ? actor.timeZone : null
}

export function isOrganizer(actor: Actor): actor is Member & { role: 'organizer' } {
  return actor.kind === 'member' && actor.role === 'organizer'
}

/** Whether this is the actor's own email address. Used to avoid emailing people about their own actions. */
export const isOwnEmail = (actor: Actor, email: string): boolean => actor.kind === 'member' && actor.email === email

export function isSignedInAs(actor: Actor, personId: string): boolean {
  return actor.kind === 'member' && actor.id === personId
}
