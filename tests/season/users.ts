import { type Actor, type Member, visitor } from '#lib/auth/actor'
import type { Claim } from '#lib/board/guest-cookie'
import { db, transaction } from '#lib/db/client'
import { createSession } from '#lib/people/store'
import { guestNames, type Name, type StoredEvent, type World } from '#tests/season/world'

/** Someone with a browser. `account` is null for a guest with just a name, and after an account is deleted. */
export type User = {
  name: string
  account: (Member & { blocked?: boolean }) | null
  /** By event: the participant that their guest cookie names. */
  guestIds: Map<string, string>
  /** The invitation that a member forwarded to them. */
  forwarded?: { token: string; from: string }
  deleted?: true
}

export const organizerName = 'Olgaquill'
/** Comes to no meeting, but joins boards before and after. */
export const strangerName = 'Samquill'
/** A member who never uses the site, so only organizers know their name. */
export const absentName = 'Wrenquill'
/** Reads everything, and does nothing. */
export const visitorName = 'A visitor'

/** A user by name, or by what they are at an event. Without an appointed moderator, `moderator` is the organizer. */
export type Who =
  | Name
  | (typeof guestNames)[number]
  | 'organizer'
  | 'moderator'
  | 'acting moderator'
  | 'note-taker'
  | 'stranger'

/** Undefined if no one fits. */
export function findUser(world: World, event: StoredEvent, who: Who): User | undefined {
  const users = world.users.filter(({ deleted }) => !deleted)
  const named = (name: string) => users.find((user) => user.name === name)
  if (who === 'organizer') return named(organizerName)
  if (who === 'stranger') return named(strangerName)
  if (who === 'moderator') return users.find((user) => hasRole(event, user, 'moderator')) ?? named(organizerName)
  if (who === 'note-taker') return users.find((user) => hasRole(event, user, 'note-taker'))
  if (who === 'acting moderator') return users.find((user) => isActingModerator(event, user))
  return named(who)
}

export const isGuest = ({ name }: User): boolean => guestNames.some((guest) => guest === name)

/** Blocking ends a member's sessions. */
export const actorOf = ({ account }: User): Actor => (account && !account.blocked ? account : visitor)

/** What the user's cookies say on an event's board. */
export function claimOf(user: User, event: { id: string }): Claim {
  const actor = actorOf(user)
  return { sessionId: actor.kind === 'member' ? actor.sessionId : null, guest: user.guestIds.get(event.id) ?? null }
}

/** Gives a member a new session, which lasts as long as any season. */
export async function signIn(member: Member): Promise<void> {
  member.sessionId = await transaction((tx) => createSession(tx, member.id, 'a test', new Date()))
  await db().session.update({ where: { id: member.sessionId }, data: { expiresAt: new Date('2040-01-01') } })
}

export function hasRole(event: StoredEvent, user: User, role: string): boolean {
  const id = user.account?.id ?? ''
  return role === 'moderator'
    ? event.moderators.includes(id)
    : event.roles.some((held) => held.personId === id && held.role === role)
}

/** The user's rows on an event's board: as a guest, as a member, or both. */
export function participantsOf(event: StoredEvent, user: User) {
  return (event.board?.participants ?? []).filter(
    ({ id, personId }) => id === user.guestIds.get(event.id) || personId === user.account?.id,
  )
}

export const isActingModerator = (event: StoredEvent, user: User): boolean =>
  participantsOf(event, user).some(({ id }) => id === event.board?.deputyId)

/** The organizer, and the moderators whom she appointed. */
export const isAppointed = (event: StoredEvent, user: User): boolean =>
  user.name === organizerName || hasRole(event, user, 'moderator')
