import { findPerson } from '#domains/people/person/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { checkToken, makeToken, readToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { canUndoUnsubscribe, subscribeRequestTokenScope, unsubscribeExpiry, unsubscribeTokenScope } from './rules.ts'
import * as store from './store.ts'
import type { Subscriber, SubscribersPage, SubscribersQuery, UnconfirmedImports } from './view.ts'

/** Whether the actor is subscribed; null for a visitor. */
export async function getIsSubscribed(actor: Actor): Promise<boolean | null> {
  return actor.kind === 'member' ? (await store.findActiveSubscriptionId(db(), actor.email)) !== null : null
}

/** The token for an unsubscribe link. `id` is a subscription's id, or the person id of a past guest who gets emails. */
export function makeUnsubscribeToken(id: string): string {
  return makeToken(id, unsubscribeExpiry, unsubscribeTokenScope(id))
}

/**
 * The data for the page that confirms a subscription; null if its link no longer works. `unsubscribe` is an unsubscribe
 * token if the address is already subscribed.
 */
export async function getSubscribePageData(
  text: string,
): Promise<{ email: string; unsubscribe: string | null } | null> {
  const token = readToken(text)
  const request = token && (await store.findSubscriptionRequest(db(), token.id))
  if (!request || checkToken(token, subscribeRequestTokenScope(request), new Date()) !== 'good') return null
  const id = await store.findActiveSubscriptionId(db(), request.email)
  return { email: request.email, unsubscribe: id && makeUnsubscribeToken(id) }
}

/** What the page of an unsubscribe link shows. `gone`: the subscription has been deleted. */
export type UnsubscribeLink =
  { state: 'subscribed'; email: string } | { state: 'ended'; email: string; undo: boolean } | { state: 'gone' }

export async function getUnsubscribePageData(text: string): Promise<UnsubscribeLink | null> {
  const token = readToken(text)
  const now = new Date()
  if (!token || checkToken(token, unsubscribeTokenScope(token.id), now) !== 'good') return null
  const found = await store.findSubscription(token.id)
  if (!found) {
    const guest = await findPerson(db(), token.id)
    if (!guest) return { state: 'gone' }
    const { email } = guest
    const optOut = await store.findOptOutOfRegular(db(), email)
    return (await store.findUnsubscribedAt(db(), email))
      ? { state: 'ended', email, undo: optOut !== null && canUndoUnsubscribe(optOut, now) }
      : { state: 'subscribed', email }
  }
  // A subscription paused by a bounce or a block can resume, so show it as subscribed and let the person end it.
  const { email, endedAt, undeliverable, pausedByBlock } = found
  return endedAt === null || undeliverable || pausedByBlock
    ? { state: 'subscribed', email }
    : { state: 'ended', email, undo: canUndoUnsubscribe(found, now) }
}

export async function getSubscribers(actor: Actor, listQuery: SubscribersQuery): Promise<Result<SubscribersPage>> {
  return isOrganizer(actor)
    ? ok(await store.searchSubscribers(listQuery))
    : organizersOnly(t('Only organizers can see subscribers.'))
}

/** All subscriptions, also ended ones, for the CSV file. */
export async function getAllSubscribers(actor: Actor): Promise<Result<Subscriber[]>> {
  return isOrganizer(actor)
    ? ok(await store.listSubscribers())
    : organizersOnly(t('Only organizers can see subscribers.'))
}

/** Imported people who were asked to subscribe and have not confirmed. Empty unless the actor is an organizer. */
export async function getUnconfirmedImportedPeople(actor: Actor, search: string): Promise<UnconfirmedImports> {
  return isOrganizer(actor) ? store.listUnconfirmedImportedPeople(search) : { count: 0, emails: [] }
}
