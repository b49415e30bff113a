import { db, type Tx } from '#lib/db/client'
import type { AddressChange } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import type { MailKind } from '#lib/mail/kinds'
import { moveSubscription } from '#lib/people/subscriptions/store'
import type { AddressSide } from './rules.ts'

/** Creates an email change and returns its id. */
export async function createAddressChange(
  tx: Tx,
  change: { personId: string; sessionId: string; oldEmail: string; newEmail: string; expiresAt: Date },
): Promise<string> {
  const id = newId()
  await tx.addressChange.create({ data: { id, ...change } })
  return id
}

/** Ends a person's open email changes and returns their number. */
export async function endAddressChanges(tx: Tx, personId: string, now: Date): Promise<number> {
  const ended = await tx.addressChange.updateMany({ where: { personId, endedAt: null }, data: { endedAt: now } })
  return ended.count
}

/** Reads an email change without locking. Lock the person first if you rely on its state. */
export async function findAddressChange(tx: Tx, id: string): Promise<AddressChange | null> {
  return tx.addressChange.findUnique({ where: { id } })
}

/** A person's latest email change that has neither ended nor expired, or null. */
export async function findOpenAddressChange(personId: string): Promise<AddressChange | null> {
  return db().addressChange.findFirst({
    where: { personId, endedAt: null, expiresAt: { gt: new Date() } },
    orderBy: { createdAt: 'desc' },
  })
}

/** Records the confirmation of one of the two email addresses. */
export async function recordConfirmation(tx: Tx, id: string, side: AddressSide, now: Date): Promise<AddressChange> {
  const data = side === 'old' ? { oldConfirmedAt: now } : { newConfirmedAt: now }
  return tx.addressChange.update({ where: { id }, data })
}

/** Whether a person has this email address. */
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

/**
 * Replaces a person's email address everywhere that it is stored: RSVP requests (their links are signed with it),
 * unsent emails, offers, requests for notes, contacts of reports, the subscription, and invitations to moderate.
 */
export async function replaceEmailAddress(tx: Tx, change: AddressChange): Promise<void> {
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
  await moveInvitations(tx, change)
}

/** Moves moderator invitations to the new email address. If an event invited both addresses, one invitation remains. */
async function moveInvitations(tx: Tx, { oldEmail, newEmail }: AddressChange): Promise<void> {
  await tx.$executeRaw`
    UPDATE "ModeratorInvitation" i SET "email" = ${newEmail} WHERE i."email" = ${oldEmail} AND NOT EXISTS
      (SELECT 1 FROM "ModeratorInvitation" o WHERE o."eventId" = i."eventId" AND o."email" = ${newEmail})`
  await tx.moderatorInvitation.deleteMany({ where: { email: oldEmail } })
}

/** Whether an RSVP's current invitation or waitlist email was sent to this address, or is queued for it. */
export async function wasInvited(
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
