import { enqueueMail } from '#domains/mail/outbox'
import { unblockConfirmedAddresses } from '#domains/mail/unblock-address'
import { checkMayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { lockExistingPerson, lockPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { recordConfirmedRequests } from '#domains/site/unconfirmed-requests'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { isSiteClosed } from '#lib/auth/site-access'
import { checkToken, readToken } from '#lib/auth/token'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { findRequestContext } from '#lib/http/request-context'
import { enqueueJob } from '#lib/jobs/queue'
import { fail, ok, organizersOnly, type Result, signInFirst } from '#lib/result'
import { t } from '#lib/translation/t'
import { badSubscriptionLink, canUndoUnsubscribe, subscribeRequestTokenScope, unsubscribeTokenScope } from './rules.ts'
import type { SubscriptionAction } from './schema.ts'
import * as store from './store.ts'
import type { FormSource, SubscriptionSource } from './view.ts'

/**
 * Sends the email that asks someone to confirm their subscription to future events (rule 4 in docs/architecture.md).
 * Behaves the same for every email address, even over the hourly limit, so as not to reveal who is subscribed.
 */
export async function requestSubscription(input: {
  email: string
  source?: FormSource | undefined
}): Promise<Result<null>> {
  const { email, source = 'api' } = input
  return transaction(async (tx) => {
    const requestId = await store.createSubscriptionRequest(tx, { email, source })
    await enqueueMail(tx, { kind: 'subscribe-request', to: email, payload: { requestId }, limit: 'request' })
    return ok(null)
  })
}

/**
 * Subscribes someone who has just confirmed their email address, within the caller's transaction.
 * @param confirmedFrom - their IP address, as proof of consent; defaults to that of the current request
 */
export async function subscribeConfirmedEmail(
  tx: Tx,
  agreement: Omit<store.ConsentProof, 'confirmedAt' | 'confirmedFrom'>,
  confirmedFrom: string | null = findRequestContext()?.address ?? null,
): Promise<void> {
  await store.upsertSubscription(tx, { ...agreement, confirmedAt: await readDatabaseTime(tx), confirmedFrom })

  const subscriptionId = await store.findActiveSubscriptionId(tx, agreement.email)
  if (subscriptionId) await enqueueJob(tx, 'invite-subscriber', { subscriptionId })
}

/** Ends and restores being a regular, which `events` does for a locked person. `end` returns the ids of their series. */
export type RegularSeats = {
  end: (tx: Tx, person: Person) => Promise<string[]>
  restore: (tx: Tx, person: Person, seriesIds: string[]) => Promise<void>
}

/** Confirms, ends or restores a subscription with the token from an email's link. Idempotent. */
export async function applySubscriptionLinkAction(
  text: string,
  action: SubscriptionAction,
  regularSeats?: RegularSeats,
): Promise<Result<null>> {
  if (action === 'confirm') return confirmSubscription(text)
  return action === 'undo' ? undoUnsubscribe(text, regularSeats) : unsubscribe(text, regularSeats)
}

/** Confirms a subscription request. Signs no one in and creates no account. */
async function confirmSubscription(text: string): Promise<Result<null>> {
  const token = readToken(text)
  if (!token) return badSubscriptionLink()
  return transaction(async (tx) => {
    const request = await store.findSubscriptionRequest(tx, token.id)
    if (!request || checkToken(token, subscribeRequestTokenScope(request), await readDatabaseTime(tx)) !== 'good')
      return badSubscriptionLink()
    await lockExistingPerson(tx, request.email)
    if (await isBlocked(tx, request.email)) return personBlockedError()
    const admitted = await checkMayJoin(tx, request.email)
    if (!admitted.ok) return admitted
    // Read the request again under the lock, because this address's data may have been deleted in the meantime.
    if (!(await store.findSubscriptionRequest(tx, request.id))) return badSubscriptionLink()
    const { email, source, createdAt: askedAt, importedFrom, name } = request
    await unblockConfirmedAddresses(tx, [request])
    await subscribeConfirmedEmail(tx, { email, source: source as SubscriptionSource, askedAt, importedFrom, name })
    await recordConfirmedRequests(tx, [email])
    return ok(null)
  })
}

/**
 * Reads the id from an unsubscribe token; null if the token is invalid. The id belongs either to a subscription, which
 * may have been deleted, or to a past guest who gets emails without having subscribed.
 */
function idFromUnsubscribeToken(text: string): string | null {
  const token = readToken(text)
  return token && checkToken(token, unsubscribeTokenScope(token.id), new Date()) === 'good' ? token.id : null
}

/** Locks the account behind an unsubscribe link, and then the subscription if the link names one. Either may be missing. */
async function lockRecipient(tx: Tx, id: string) {
  const guest = await lockPerson(tx, id)
  if (guest) return { person: guest, subscription: await store.findOptOutOfRegular(tx, guest.email) }

  const found = await store.findSubscription(id, tx)
  const person = found && (await lockExistingPerson(tx, found.email))
  return { person, subscription: await store.lockSubscription(tx, id) }
}

/** Ends a subscription by its unsubscribe token. Idempotent, and succeeds even if the subscription was deleted. */
export async function unsubscribe(text: string, regularSeats?: RegularSeats): Promise<Result<null>> {
  const id = idFromUnsubscribeToken(text)
  if (id === null) return badSubscriptionLink()
  return transaction(async (tx) => {
    const now = await readDatabaseTime(tx)
    const { person, subscription } = await lockRecipient(tx, id)
    const email = (subscription ?? person)?.email
    if (!email) return ok(null)

    const seriesIds = person && regularSeats ? await regularSeats.end(tx, person) : []
    await store.optOutOfEmails(tx, email, now)
    if (seriesIds.length > 0)
      await tx.subscription.update({ where: { email }, data: { wasRegularOf: { push: seriesIds } } })
    return ok(null)
  })
}

async function undoUnsubscribe(text: string, regularSeats?: RegularSeats): Promise<Result<null>> {
  const id = idFromUnsubscribeToken(text)
  if (id === null) return badSubscriptionLink()
  return transaction(async (tx) => {
    const { person, subscription } = await lockRecipient(tx, id)
    if (person && !subscription && !(await store.hasUnsubscribed(tx, person.email))) return ok(null)
    if (subscription?.endedAt === null) return ok(null)
    if (!subscription || !canUndoUnsubscribe(subscription, await readDatabaseTime(tx)))
      return fail('conflict', 'undo-expired', t('It’s too late to undo this. Sign up again instead.'))

    if (person) await regularSeats?.restore(tx, person, subscription.wasRegularOf)
    await store.restoreSubscription(tx, subscription.id)
    // A guest who never subscribed has this row only to record that they opted out. Deleting it while ended would keep them opted out.
    const neverSubscribed = person?.id === id && subscription.endedAt.getTime() === subscription.confirmedAt.getTime()
    if (neverSubscribed) await tx.subscription.delete({ where: { id: subscription.id } })
    return ok(null)
  })
}

/** Subscribes or unsubscribes a member, without a confirmation email. Idempotent. */
export async function setOwnSubscription(
  actor: Actor,
  to: 'on' | 'off',
  source: 'settings' | 'rsvp' = 'settings',
): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    const person = await lockPerson(tx, actor.id)
    if (person?.removedAt !== null) return personBlockedError()
    const now = await readDatabaseTime(tx)
    if (to === 'on') await subscribeConfirmedEmail(tx, { email: person.email, source, askedAt: now })
    else await store.optOutOfEmails(tx, person.email, now)
    return ok(null)
  })
}

/**
 * Unsubscribes someone, and deletes their email address and the proof of consent. A site for members only keeps both, since
 * the subscription may be all that lets them sign in. Idempotent.
 */
export async function removeSubscriber(actor: Actor, id: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can remove subscribers.'))

  return transaction(async (tx) => {
    const email = (await tx.subscription.findUnique({ where: { id } }))?.email
    if (!email) return ok(null)

    const hasEndedNow = await store.endSubscriptionOf(tx, email, await readDatabaseTime(tx))
    const deletes = !(await isSiteClosed(tx))
    if (deletes) await store.deleteSubscriptionsOf(tx, [email])

    if (hasEndedNow || deletes) await recordAuditEntry(tx, actor, { act: 'subscriber-removed', subject: 'person' })
    return ok(null)
  })
}

/** Takes back asking someone to subscribe. On a site for members only, that also ends their right to sign in. Idempotent. */
export async function withdrawSubscriptionRequest(actor: Actor, email: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can remove subscribers.'))

  return transaction(async (tx) => {
    if (await store.deleteRequestsOfOrganizers(tx, email))
      await recordAuditEntry(tx, actor, { act: 'subscriber-removed', subject: 'person' })
    return ok(null)
  })
}
