import type { Actor } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { clockTimestamp, isDuplicate, type Tx, transaction } from '#lib/db/client'
import type { AddressChange } from '#lib/db/generated/client'
import { enqueueJob } from '#lib/jobs/queue'
import { enqueueMail } from '#lib/mail/outbox'
import { deleteOtherSessions, lockPerson } from '#lib/people/store'
import { notify } from '#lib/realtime/port'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import {
  type AddressSide,
  addressChangeEnded,
  addressChangeHours,
  addressChangeScope,
  addressTaken,
  isConfirmedByBoth,
  isOpenChange,
} from './rules.ts'
import * as store from './store.ts'

/**
 * Emails the actor's old and new address to confirm a change, and cancels any earlier request. Nothing changes until
 * both have confirmed. The rows, emails and response are the same if the new address is taken, so that no one learns
 * who has an account.
 */
export async function requestAddressChange(actor: Actor, input: { email: string }): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    const person = await lockPerson(tx, actor.id)
    if (!person) return signInFirst()
    if (person.email === input.email) {
      const message = 'That’s already your email address.'
      return fail('invalid', 'same-address', message, { fields: { email: [message] } })
    }
    const now = await clockTimestamp(tx)
    await store.endAddressChanges(tx, person.id, now)
    const expiresAt = new Date(now.getTime() + addressChangeHours * 3_600_000)
    const { sessionId } = actor
    const wanted = { personId: person.id, sessionId, oldEmail: person.email, newEmail: input.email, expiresAt }
    const changeId = await store.createAddressChange(tx, wanted)
    const mail = { payload: { changeId }, limit: 'address' } as const
    await enqueueMail(tx, { kind: 'address-from', to: person.email, ...mail })
    await enqueueMail(tx, { kind: 'address-to', to: input.email, ...mail })
    return ok(null)
  })
}

/** Cancels the actor's email change. Idempotent. */
export async function cancelAddressChange(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await lockPerson(tx, actor.id)
    await store.endAddressChanges(tx, actor.id, await clockTimestamp(tx))
    return ok(null)
  })
}

/** The email change that a link is about, and which of the two addresses the link was sent to. Null for a bad token. */
export async function findAddressChangeByToken(
  tx: Tx,
  text: string,
): Promise<{ change: AddressChange; side: AddressSide } | null> {
  const token = readToken(text)
  const change = token && (await store.findAddressChange(tx, token.id))
  if (!token || !change) return null
  // Expired tokens are accepted, since the page says that the link has expired.
  const isOf = (side: AddressSide) => checkToken(token, addressChangeScope(change, side), new Date()) !== 'bad'
  const side = (['old', 'new'] as const).find(isOf)
  return side ? { change, side } : null
}

/**
 * Confirms or refuses an email change from one of the two addresses. The second confirmation applies it. Idempotent.
 */
export async function answerAddressChange(act: { token: string; action: 'confirm' | 'refuse' }): Promise<Result<null>> {
  const work = (tx: Tx) => confirmOrRefuse(tx, act)
  try {
    return await transaction(work)
  } catch (error) {
    // Someone took the address in the meantime. The retry detects that and returns an error.
    if (isDuplicate(error)) return transaction(work)
    throw error
  }
}

async function confirmOrRefuse(
  tx: Tx,
  { token, action }: { token: string; action: 'confirm' | 'refuse' },
): Promise<Result<null>> {
  const link = await findAddressChangeByToken(tx, token)
  const person = link && (await lockPerson(tx, link.change.personId))
  const change = link && (await store.findAddressChange(tx, link.change.id))
  if (!person || !change) return addressChangeEnded()
  const now = await clockTimestamp(tx)
  if (action === 'confirm' && isConfirmedByBoth(change)) return ok(null)
  if (!isOpenChange(change, now) || person.removedAt || person.email !== change.oldEmail) return addressChangeEnded()
  if (action === 'refuse') {
    await store.endAddressChanges(tx, person.id, now)
    return ok(null)
  }
  if (await store.isEmailTaken(tx, change.newEmail)) {
    // Reveal that the new address is taken only to its owner, or to the actor after that owner has confirmed.
    if (link.side === 'new' || change.newConfirmedAt) return addressTaken()
  }
  const agreed = await store.recordConfirmation(tx, change.id, link.side, now)
  if (!isConfirmedByBoth(agreed)) return ok(null)
  await store.replaceEmailAddress(tx, agreed)
  await store.endAddressChanges(tx, person.id, now)
  await deleteOtherSessions(tx, person.id, agreed.sessionId)
  await enqueueJob(tx, 'renew-invitations', { personId: person.id })
  await notify(tx, 'quorum_person', person.id)
  await enqueueMail(tx, { kind: 'address-changed', to: change.oldEmail, payload: { changeId: change.id } })
  return ok(null)
}
