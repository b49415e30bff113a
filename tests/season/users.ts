import { createSession } from '#domains/people/person/store'
import { type Actor, type Member, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { guestNames, type Name, type Person, rsvpOf, type StoredEvent, type World } from '#tests/season/world'

/** Someone with a browser. `account` is null for a guest with just a name, and after an account is deleted. */
export type User = {
  name: string
  /** Names the user and the browser in messages. */
  label: string
  /** By name: all cookies but the session's. */
  cookies: Map<string, string>
  account: (Member & { blocked?: boolean }) | null
  /** By event: the participant that their guest cookie names. */
  guestIds: Map<string, string>
  /** The invitation that a member forwarded to them. */
  forwarded?: { token: string; from: string }
  deleted?: true
  link?: LinkAccess
}

/** A browser that isn't signed in, and follows the links in a member's emails. What it does counts under their name. */
export type LinkUser = User & { link: LinkAccess }

type LinkAccess = {
  owner: User
  /** The address that got the emails. */
  to: string
  /** The events on whose boards a press has admitted the browser. */
  admittedTo: Set<string>
}

export function newUser(name: string, account: User['account'] = null): User {
  return { name, label: name, account, cookies: new Map(), guestIds: new Map() }
}

function newLinkUser(world: World, person: Person, label: string, to: string): LinkUser {
  const owner = world.users.find(({ account }) => account === person)
  if (!owner) throw new Error(`${person.name} has no account.`)
  return { ...newUser(person.name), label, link: { owner, to, admittedTo: new Set() } }
}

export function strangerWithLinkOf(world: World, person: Person, to = person.email): LinkUser {
  return newLinkUser(world, person, `A stranger with an email to ${to}`, to)
}

/** A member's second browser. It keeps its cookies when it starts to follow the emails to a new address. */
export function laptopOf(world: World, person: Person): LinkUser {
  const label = `${person.name}’s laptop`
  const fresh = newLinkUser(world, person, label, person.email)
  const known = world.linkUsers.find((user) => user.label === label)
  if (!known) world.linkUsers.push(fresh)
  else if (known.link.to !== person.email) known.link = fresh.link
  return known ?? fresh
}

export function hasActiveRsvp(event: StoredEvent, account: NonNullable<User['account']>): boolean {
  return !account.blocked && ['going', 'waitlisted'].includes(rsvpOf(event, account)?.status ?? '')
}

/** Whether the browser's links went to the current address of someone with an RSVP. */
export function isLinkGood({ link }: User, event: StoredEvent): boolean {
  const account = link?.owner.account
  return account ? account.email === link.to && hasActiveRsvp(event, account) : false
}

export function hasSeat(user: User, event: StoredEvent): boolean {
  return user.link?.admittedTo.has(event.id) === true && isLinkGood(user, event)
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
  Name | (typeof guestNames)[number] | 'organizer' | 'moderator' | 'acting moderator' | 'note-taker' | 'stranger'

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

/** Gives a member a new session, which lasts as long as any season. */
export async function signIn(member: Member): Promise<void> {
  member.sessionId = await transaction((tx) => createSession(tx, member.id, 'a test', new Date()))
  // A request would shorten a session that was last seen a while ago.
  const never = new Date('2040-01-01')
  await db().session.update({ where: { id: member.sessionId }, data: { seenAt: never, expiresAt: never } })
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
