import { enqueueMail } from '#domains/mail/outbox'
import { mailKindsWith } from '#domains/mail/rules-kind-traits'
import { unblockConfirmedAddresses } from '#domains/mail/unblock-address'
import { deleteOtherSessions, deleteSessions, lockPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { moveSubscription } from '#domains/people/subscriptions/store'
import { moveContactEmail } from '#domains/site/store'
import type { Actor } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { isUniqueViolation, readDatabaseTime, runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { AddressChange, Person } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { notify } from '#lib/realtime/notify-and-listen'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import { dayMs, hourMs, hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import {
  type AddressSide,
  addressChangeHours,
  emailChangeEndedError,
  emailChangeTokenScope,
  emailTakenError,
  isConfirmedByBothAddresses,
  isEmailChangePending,
  objectionMs,
} from './rules-email-change.ts'

/**
 * Starts a change of the actor's email address, or sends its emails again. Nothing changes until the old and the
 * new address have both confirmed. It behaves the same if the new address is taken, to hide who has an account.
 * With `oldIsGone`, the change applies three days after the new address confirms, unless the old one refuses.
 */
export async function requestAddressChange(
  actor: Actor,
  input: { email: string; oldIsGone?: boolean },
): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  const { oldIsGone = false } = input
  return runTransactionOrRollBack(async (tx) => {
    const person = await lockPerson(tx, actor.id)
    if (!person) return signInFirst()
    if (person.email === input.email) {
      const message = t('That’s already your email address.')
      return fail('invalid', 'same-address', message, { fields: { email: [message] } })
    }
    const allowed = oldIsGone ? await checkMayChangeWithoutOldMailbox(tx, person, actor.sessionId) : ok(null)
    if (!allowed.ok) return allowed
    const now = await readDatabaseTime(tx)
    const expiresAt = new Date(now.getTime() + (oldIsGone ? objectionMs : addressChangeHours * hourMs))
    const { sessionId } = actor
    const wanted = {
      personId: person.id,
      sessionId,
      oldEmail: person.email,
      newEmail: input.email,
      expiresAt,
      oldIsGone,
    }
    const change = await startOrRenewEmailChange(tx, wanted, now)
    // The three days to object are running, so another email would promise too many.
    if (oldIsGone && change.newConfirmedAt) return ok(null)

    const mail = { payload: { changeId: change.id }, limit: 'address' } as const
    const { dropped } = await enqueueMail(tx, { kind: 'address-from', to: person.email, ...mail })
    // Refuse if the rate limit dropped the email to the old address, since its owner would have no chance to object.
    if (dropped && oldIsGone)
      return fail('limited', 'too-many', t('You’ve asked too often. Try again in an hour.'), {
        retryAfter: hourSeconds,
      })
    await enqueueMail(tx, { kind: 'address-to', to: input.email, ...mail })
    return ok(null)
  })
}

const sessionCreatedWithAccountMs = 60_000

/**
 * Without the old mailbox, the session is the only proof. One that an RSVP link started counts only if that RSVP also
 * created the account, and its owner moderates nothing and has never signed in. Such links get forwarded.
 */
async function checkMayChangeWithoutOldMailbox(tx: Tx, person: Person, sessionId: string): Promise<Result<null>> {
  if (person.role === 'organizer')
    return fail(
      'conflict',
      'old-mailbox-needed',
      t('Organizers need their old mailbox for this. Add your new address as an organizer instead.'),
    )
  const session = await tx.session.findUnique({ where: { id: sessionId } })
  const createdAccount = session && +session.createdAt - +person.createdAt < sessionCreatedWithAccountMs
  return session?.bySignIn ||
    (createdAccount && !person.hasSignedIn && (await tx.eventModerator.count({ where: { personId: person.id } })) === 0)
    ? ok(null)
    : fail(
        'conflict',
        'old-mailbox-needed',
        t(
          'This browser was signed in by an RSVP link, which isn’t enough here. Use one in which you signed in, or RSVP with your new address.',
        ),
      )
}

/** The job `finish-email-change`: applies a change to which the old address hasn't objected. Idempotent. */
export async function finishUnopposedEmailChange(changeId: string): Promise<void> {
  await transaction(async (tx) => {
    const personId = (await findAddressChange(tx, changeId))?.personId
    const person = personId && (await lockPerson(tx, personId))
    const change = await findAddressChange(tx, changeId)
    const now = await readDatabaseTime(tx)
    if (!person || !change?.oldIsGone || !change.newConfirmedAt || !isEmailChangePending(change, now)) return
    // Signing out everywhere ends the session that asked, and so stops the change too.
    const allowed = await checkMayChangeWithoutOldMailbox(tx, person, change.sessionId)
    if (!allowed.ok || person.removedAt || (await isEmailTaken(tx, change.newEmail)))
      await endOpenEmailChanges(tx, person.id, now)
    else await applyEmailChange(tx, await markEmailChangeSideConfirmed(tx, change.id, 'old', now), now)
    await enqueueMail(tx, { kind: 'address-changed', to: change.newEmail, payload: { changeId } })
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
    // A refusal from the supposedly lost mailbox means that the requester isn't its owner, so end their session.
    if (change.oldIsGone && link.side === 'old') {
      await deleteSessions(tx, person.id, change.sessionId)
      await notify(tx, 'quorum_person', person.id)
    }
    await endOpenEmailChanges(tx, person.id, now)
    return ok(null)
  }
  if (await isEmailTaken(tx, change.newEmail)) {
    // Report that the new address is taken only to its owner, or to the old address once that owner has confirmed.
    if (link.side === 'new' || change.newConfirmedAt) return emailTakenError()
  }
  const email = link.side === 'new' ? change.newEmail : change.oldEmail
  await unblockConfirmedAddresses(tx, [{ email, createdAt: change.createdAt }])

  const agreed = await markEmailChangeSideConfirmed(tx, change.id, link.side, now)
  if (isConfirmedByBothAddresses(agreed)) await applyEmailChange(tx, agreed, now)
  else if (change.oldIsGone && link.side === 'new' && !change.newConfirmedAt) {
    await enqueueJob(tx, 'finish-email-change', { changeId: change.id }, { runAt: new Date(+now + objectionMs) })
    // The change stays open a day longer, in case the worker is down when the job is due.
    await tx.addressChange.update({
      where: { id: change.id },
      data: { expiresAt: new Date(+now + objectionMs + dayMs) },
    })
  }
  return ok(null)
}

async function applyEmailChange(tx: Tx, change: AddressChange, now: Date): Promise<void> {
  const { personId } = change
  await moveContactEmail(tx, change, now)
  await replaceEmailAddress(tx, change)
  await endLinksOfOldAddress(tx, change, now)
  await endOpenEmailChanges(tx, personId, now)
  await deleteOtherSessions(tx, personId, change.sessionId)
  await enqueueJob(tx, 'renew-invitations', { personId })
  await notify(tx, 'quorum_person', personId)
  await enqueueMail(tx, { kind: 'address-changed', to: change.oldEmail, payload: { changeId: change.id } })
}

/** Asking for the same change again keeps its links and answers. Asking for another one ends the earlier one. */
async function startOrRenewEmailChange(
  tx: Tx,
  wanted: Pick<AddressChange, 'personId' | 'sessionId' | 'oldEmail' | 'newEmail' | 'expiresAt' | 'oldIsGone'>,
  now: Date,
): Promise<AddressChange> {
  const { sessionId, expiresAt, ...same } = wanted
  // Without the old mailbox, the session is the proof, and a refusal ends it. So another session starts over.
  const where = { ...same, ...(same.oldIsGone && { sessionId }), endedAt: null, expiresAt: { gt: now } }
  const earlier = await tx.addressChange.findFirst({ where })
  if (earlier) {
    const data = { sessionId, expiresAt: new Date(Math.max(+earlier.expiresAt, +expiresAt)) }
    return tx.addressChange.update({ where: { id: earlier.id }, data })
  }

  await endOpenEmailChanges(tx, wanted.personId, now)
  return tx.addressChange.create({ data: { id: newId(), ...wanted } })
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
  return (await tx.person.count({ where: { email } })) > 0 || isBlocked(tx, email)
}

/** Replaces a person's address wherever it is stored. That includes RSVP requests, whose links are signed with it. */
async function replaceEmailAddress(tx: Tx, change: AddressChange): Promise<void> {
  const { personId, oldEmail, newEmail } = change
  await tx.person.update({ where: { id: personId }, data: { email: newEmail } })
  // The browser that sent the form may be a stranger's, and must not be shown the new address.
  await tx.$executeRaw`
    UPDATE "RsvpRequest" q SET "email" = ${newEmail}, "browser" = NULL FROM "Rsvp" r
     WHERE r."id" = q."rsvpId" AND r."personId" = ${personId}::uuid AND q."email" = ${oldEmail}`
  await tx.outgoingMail.updateMany({
    where: { recipient: oldEmail, sentAt: null, droppedAt: null, kind: { notIn: mailKindsWith('address-specific') } },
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
  await moveStoppedSeries(tx, change)
  await moveEventInvitations(tx, change)
  await moveModeratorInvitations(tx, change)
}

/** A series that either address had stopped stays stopped, unless the person is its regular. */
async function moveStoppedSeries(tx: Tx, { personId, oldEmail, newEmail }: AddressChange): Promise<void> {
  const isReplaced = { OR: [{ stoppedBy: { some: { email: oldEmail } } }, { regulars: { some: { personId } } }] }
  await tx.stoppedSeries.deleteMany({ where: { email: newEmail, series: isReplaced } })
  await tx.stoppedSeries.updateMany({ where: { email: oldEmail }, data: { email: newEmail } })
}

/** If both addresses were invited to an event, their invitations become one. */
async function moveEventInvitations(tx: Tx, { oldEmail, newEmail }: AddressChange): Promise<void> {
  await tx.$executeRaw`
    WITH moved AS (DELETE FROM "Invitation" WHERE "email" = ${oldEmail} RETURNING *)
    INSERT INTO "Invitation" AS i ("eventId", "email", "announced", "declinedAt")
    SELECT "eventId", ${newEmail}, "announced", "declinedAt" FROM moved
    ON CONFLICT ("eventId", "email") DO UPDATE
      SET "announced" = i."announced" OR excluded."announced", "declinedAt" = coalesce(i."declinedAt", excluded."declinedAt")`
}

/**
 * Ends the links that replacing the address leaves working: those to join or take a seat, and those that confirm a
 * request. Links to unsubscribe keep working.
 */
async function endLinksOfOldAddress(tx: Tx, { personId, oldEmail: email }: AddressChange, now: Date): Promise<void> {
  await tx.rsvp.updateMany({ where: { personId }, data: { generation: { increment: 1 } } })
  await tx.signInRequest.updateMany({ where: { email, endedAt: null }, data: { endedAt: now } })
  await tx.subscriptionRequest.deleteMany({ where: { email } })

  const unconfirmed = { where: { email, confirmedAt: null } }
  await tx.rsvpRequest.deleteMany(unconfirmed)
  await tx.notesRequest.deleteMany(unconfirmed)
  await tx.offer.deleteMany(unconfirmed)
}

/** Moves moderator invitations to the new email address. If an event invited both addresses, one invitation remains. */
async function moveModeratorInvitations(tx: Tx, { oldEmail, newEmail }: AddressChange): Promise<void> {
  await tx.$executeRaw`
    UPDATE "ModeratorInvitation" i SET "email" = ${newEmail} WHERE i."email" = ${oldEmail} AND NOT EXISTS
      (SELECT 1 FROM "ModeratorInvitation" o WHERE o."eventId" = i."eventId" AND o."email" = ${newEmail})`
  await tx.moderatorInvitation.deleteMany({ where: { email: oldEmail } })
}

/** Whether an RSVP's current invitation or waitlist email is queued for this address, or was sent since the change to it. */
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
  const applied = { newEmail: email, oldConfirmedAt: { not: null }, newConfirmedAt: { not: null } }
  const change = await tx.addressChange.findFirst({ where: applied, orderBy: { endedAt: 'desc' } })
  const hasCurrentLinks = [{ sentAt: null }, { sentAt: { gte: change?.endedAt ?? new Date(0) } }]
  return (await tx.outgoingMail.count({ where: { ...where, OR: hasCurrentLinks } })) > 0
}
