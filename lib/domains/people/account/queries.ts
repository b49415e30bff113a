import { isPersonVisibleInSearch, listSessions } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { AddressChange } from '#lib/db/generated/client'
import { findAddressChangeByToken, isEmailTaken } from './email-change.ts'
import { type AddressSide, isConfirmedByBothAddresses, isEmailChangePending } from './rules-email-change.ts'
import { deviceLabelOf, type PendingAddressChange, type SessionView } from './view.ts'

/** The actor's sessions, last used first. */
export async function getSessions(actor: Actor): Promise<SessionView[]> {
  if (actor.kind !== 'member') return []
  const sessions = await listSessions(actor.id)
  return sessions.map(({ userAgent, ...session }) => ({
    ...session,
    device: deviceLabelOf(userAgent),
    current: session.id === actor.sessionId,
  }))
}

export async function getOwnSearchVisibility(actor: Actor): Promise<boolean> {
  return actor.kind === 'member' && (await isPersonVisibleInSearch(db(), actor.id))
}

export async function getPendingAddressChange(actor: Actor): Promise<PendingAddressChange | null> {
  const change = actor.kind === 'member' ? await findOpenAddressChange(actor.id) : null
  if (!change) return null
  const { newEmail, oldConfirmedAt, newConfirmedAt, oldIsGone, expiresAt } = change
  return { newEmail, oldAgreed: oldConfirmedAt !== null, newAgreed: newConfirmedAt !== null, oldIsGone, expiresAt }
}

/** The data for the page of an email-change link. `oldEmail` is null for the link sent to the new address. */
export type AddressChangeView = {
  side: AddressSide
  state: 'open' | 'waiting' | 'done' | 'ended' | 'taken'
  newEmail: string
  oldEmail: string | null
  oldIsGone: boolean
}

export async function getAddressChangePageData(token: string): Promise<AddressChangeView | null> {
  const link = await findAddressChangeByToken(db(), token)
  if (!link) return null
  const { change, side } = link
  const shown = {
    side,
    oldIsGone: change.oldIsGone,
    newEmail: change.newEmail,
    oldEmail: side === 'old' ? change.oldEmail : null,
  }
  if (isConfirmedByBothAddresses(change)) return { ...shown, state: 'done' }
  if (!isEmailChangePending(change, new Date())) return { ...shown, state: 'ended' }
  if (side === 'old' ? change.oldConfirmedAt : change.newConfirmedAt) return { ...shown, state: 'waiting' }
  const taken = side === 'new' && (await isEmailTaken(db(), change.newEmail))
  return { ...shown, state: taken ? 'taken' : 'open' }
}

async function findOpenAddressChange(personId: string): Promise<AddressChange | null> {
  return db().addressChange.findFirst({
    where: { personId, endedAt: null, expiresAt: { gt: new Date() } },
    orderBy: { createdAt: 'desc' },
  })
}
