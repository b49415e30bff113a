import type { Actor } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { isUniqueViolation, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { AddressChange } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { enqueueMail } from '#lib/mail/outbox'
import type { MailKind } from '#lib/mail/payload-and-template-types'
import { moveSubscription } from '#lib/people/subscriptions/store'
import { notify } from '#lib/realtime/notify-and-listen'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import {
  type AddressSide,
  addressChangeHours,
  emailChangeEndedError,
  emailChangeTokenScope,
  emailTakenError,
  isConfirmedByBothAddresses,
  isEmailChangePending,
} from './rules-email-change.ts'
import { deleteOtherSessions, lockPerson } from './store.ts'

/**
 * Starts a change of the actor's email address, and cancels any earlier request. Nothing changes until the old and the
 * new address have both confirmed. It behaves the same if the new address is taken, to hide who has an account.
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
    const now = await readDatabaseTime(tx)
    await endOpenEmailChanges(tx, person.id, now)
    const expiresAt = new Date(now.getTime() + addressChangeHours * 3_600_000)
    const { sessionId } = actor
    const wanted = { personId: person.id, sessionId, oldEmail: person.email, newEmail: input.email, expiresAt }
    const changeId = await createAddressChange(tx, wanted)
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
    await endOpenEmailChanges(tx, actor.id, await readDatabaseTime(tx))
    return ok(null)
  })
}

/** The email change that a link is about, and which of the two addresses the link was sent to. Null for a bad token. */
export async function findAddressChangeByToken(
  tx: Tx,
  text: string,
): Promise<{ change: AddressChange; side: AddressSide } | null> {
  const token = readToken(text)
  const change = token && (await findAddressChange(tx, token.id))
  if (!token || !change) return null
  // Accept expired tokens too, so that the link's page can say that the link has expired.
  const isOf = (side: AddressSide) => checkToken(token, emailChangeTokenScope(change, side), new Date()) !== 'bad'
  const side = (['old', 'new'] as const).find(isOf)
  return side ? { change, side } : null
}

/** Records the answer of the old or the new address. The change is applied once both have confirmed. Idempotent. */
export async function confirmOrRefuseEmailChange(act: {
  token: string
  action: 'confirm' | 'refuse'
}): Promise<Result<null>> {
  const work = (tx: Tx) => applyEmailChangeAnswer(tx, act)
  try {
    return await transaction(work)
  } catch (error) {
    // Someone took the new address in the meantime. Run the transaction again: it then detects that and refuses.
    if (isUniqueViolation(error)) return transaction(work)
    throw error
  }
}

async function applyEmailChangeAnswer(
  tx: Tx,
  { token, action }: { token: string; action: 'confirm' | 'refuse' },
): Promise<Result<null>> {
  const link = await findAddressChangeByToken(tx, token)
  const person = link && (await lockPerson(tx, link.change.personId))
  const change = link && (await findAddressChange(tx, link.change.id))
  if (!person || !change) return emailChangeEndedError()
  const now = await readDatabaseTime(tx)
  if (action === 'confirm' && isConfirmedByBothAddresses(change)) return ok(null)
  if (!isEmailChangePending(change, now) || person.removedAt || person.email !== change.oldEmail)
    return emailChangeEndedError()
  if (action === 'refuse') {
    await endOpenEmailChanges(tx, person.id, now)
    return ok(null)
  }
  if (await isEmailTaken(tx, change.newEmail)) {
    // Report that the new address is taken only to its owner, or to the old address once that owner has confirmed.
    if (link.side === 'new' || change.newConfirmedAt) return emailTakenError()
  }
  const agreed = await markEmailChangeSideConfirmed(tx, change.id, link.side, now)
  if (!isConfirmedByBothAddresses(agreed)) return ok(null)
  await replaceEmailAddress(tx, agreed)
  await endOpenEmailChanges(tx, person.id, now)
  await deleteOtherSessions(tx, person.id, agreed.sessionId)
  await enqueueJob(tx, 'renew-invitations', { personId: person.id })
  await notify(tx, 'quorum_person', person.id)
  await enqueueMail(tx, { kind: 'address-changed', to: change.oldEmail, payload: { changeId: change.id } })
  return ok(null)
}

async function createAddressChange(
  tx: Tx,
  change: { personId: string; sessionId: string; oldEmail: string; newEmail: string; expiresAt: Date },
): Promise<string> {
  const id = newId()
  await tx.addressChange.create({ data: { id, ...change } })
  return id
}

async function endOpenEmailChanges(tx: Tx, personId: string, now: Date): Promise<number> {
  const ended = await tx.addressChange.updateMany({ where: { personId, endedAt: null }, data: { endedAt: now } })
  return ended.count
}

/** Reads an email change without locking. Lock the person first if you rely on its state. */
export async function findAddressChange(tx: Tx, id: string): Promise<AddressChange | null> {
  return tx.addressChange.findUnique({ where: { id } })
}

async function markEmailChangeSideConfirmed(tx: Tx, id: string, side: AddressSide, now: Date): Promise<AddressChange> {
  const data = side === 'old' ? { oldConfirmedAt: now } : { newConfirmedAt: now }
  return tx.addressChange.update({ where: { id }, data })
}

export async function isEmailTaken(tx: Tx, email: string): Promise<boolean> {
  return (await tx.person.count({ where: { email } })) > 0
}

/** Kinds of email that verify or concern one specific address, and so are never redirected to a new one. */
const addressSpecificMailKinds: MailKind[] = [
  'sign-in',
  'rsvp-request',
  'offer-request',
  'subscribe-request',
  'notes-request',
  'address-from',
  'address-to',
  'address-changed',
]

/** Replaces a person's address wherever it is stored. That includes RSVP requests, whose links are signed with it. */
async function replaceEmailAddress(tx: Tx, change: AddressChange): Promise<void> {
  const { personId, oldEmail, newEmail } = change
  await tx.person.update({ where: { id: personId }, data: { email: newEmail } })
  await tx.$executeRaw`
    UPDATE "RsvpRequest" q SET "email" = ${newEmail} FROM "Rsvp" r
     WHERE r."id" = q."rsvpId" AND r."personId" = ${personId}::uuid AND q."email" = ${oldEmail}`
  await tx.outgoingMail.updateMany({
    where: { recipient: oldEmail, sentAt: null, droppedAt: null, kind: { notIn: addressSpecificMailKinds } },
    data: { recipient: newEmail },
  })
  await tx.offer.updateMany({
    where: { email: oldEmail, confirmedAt: { not: null } },
    data: { email: newEmail },
  })
  await tx.notesRequest.updateMany({
    where: { email: oldEmail, confirmedAt: { not: null } },
    data: { email: newEmail },
  })
  await tx.report.updateMany({ where: { contact: oldEmail }, data: { contact: newEmail } })
  await moveSubscription(tx, change)
  await moveModeratorInvitations(tx, change)
}

/** Moves moderator invitations to the new email address. If an event invited both addresses, one invitation remains. */
async function moveModeratorInvitations(tx: Tx, { oldEmail, newEmail }: AddressChange): Promise<void> {
  await tx.$executeRaw`
    UPDATE "ModeratorInvitation" i SET "email" = ${newEmail} WHERE i."email" = ${oldEmail} AND NOT EXISTS
      (SELECT 1 FROM "ModeratorInvitation" o WHERE o."eventId" = i."eventId" AND o."email" = ${newEmail})`
  await tx.moderatorInvitation.deleteMany({ where: { email: oldEmail } })
}

/** Whether an RSVP's current invitation or waitlist email was sent to this address, or is queued for it. */
export async function wasRsvpEmailSentTo(
  tx: Tx,
  email: string,
  rsvp: { id: string; status: string; sequence: number },
): Promise<boolean> {
  const current =
    rsvp.status === 'going'
      ? { payload: { path: ['sequence'], equals: rsvp.sequence } }
      : { kind: { in: ['rsvp-waitlisted', 'seat-offered'] } }
  const where = { recipient: email, droppedAt: null, payload: { path: ['rsvpId'], equals: rsvp.id }, AND: current }
  return (await tx.outgoingMail.count({ where })) > 0
}
