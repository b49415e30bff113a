import { anonymizePersonOnBoard } from '#domains/board/commands-anonymize'
import { readBoardIdsOfPerson } from '#domains/board/store/anonymize'
import { readTopicCopies } from '#domains/board/store/carry-over'
import { releaseRoles } from '#domains/events/roles/commands-release-and-restore'
import { notifyOrganizersOfDeletedModerator } from '#domains/events/roles/deleted-moderators'
import { listEventIdsShowingOffers, removeOfferRows } from '#domains/events/roles/store-with'
import { deleteLockedRsvp } from '#domains/events/rsvp/commands-delete'
import { nextCalendarSequence } from '#domains/events/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp, lockEvent } from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import { removeErasedTexts, removeOwnerNames } from '#domains/notes/editing/commands-keep-private'
import { isUntouchedDraft } from '#domains/notes/store'
import { noSuchPerson } from '#domains/people/person/rules'
import { lockOrCreateAccount, lockOrganizers, lockPerson } from '#domains/people/person/store'
import { lockSite } from '#domains/site/store'
import { type Actor, isOrganizer, visitor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { enqueueJob } from '#lib/jobs/queue'
import { notify } from '#lib/realtime/notify-and-listen'
import { fail, ok, organizersOnly, type Result, signInFirst } from '#lib/result'
import { t } from '#lib/translation/t'
import { isRecentSignIn, recentSignInRequiredError } from './rules.ts'
import * as store from './store-delete-person.ts'

const wrongAddress = (message: string) => fail('invalid', 'other-address', message, { fields: { email: [message] } })
const notTheirAddress = () => wrongAddress(t('That’s not their email address. Type the one shown above.'))
const stillOrganizer = (message: string) => fail('conflict', 'still-organizer', message)

/**
 * Deletes the actor's account: all stored data about them, and their name wherever it appears. Requires a recent sign-in,
 * which proves access to the mailbox, and the typed address, which confirms the intent. An organizer steps down first, so
 * that someone takes over as host and contact.
 * @param input.words - whether to delete the text of their topics and notes too
 */
export async function deleteOwnAccount(actor: Actor, input: { email: string; words: boolean }): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  const checkAllowed = async (tx: Tx): Promise<Result<Person>> => {
    const person = await store.lockForDeletion(tx, actor.id)
    const began = await store.readSessionStart(tx, actor.sessionId)
    if (!person || !began) return signInFirst()
    if (person.role === 'organizer') return stillOrganizer(t('Step down as an organizer first.'))
    if (!isRecentSignIn(began, await readDatabaseTime(tx))) return recentSignInRequiredError()
    if (person.email !== input.email) return wrongAddress(t('That’s not your email address. Type the one shown above.'))
    return ok(person)
  }
  // Log the deletion without an actor, because the person no longer exists. The audit entry still has their id, which
  // tells whom to delete again if restoring a backup brings their data back.
  return deletePerson(actor.id, input.words, checkAllowed, visitor)
}

/**
 * Lets an organizer delete a person who asked for it. The audit log records which organizer did it.
 * @param input.personId - the id of their account, or of their subscription
 */
export async function deletePersonAsOrganizer(
  actor: Actor,
  input: { personId: string; email: string; words: boolean },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can erase someone’s data.'))

  const account = await transaction((tx) => findOrCreateAccountToDelete(tx, input))
  if (!account.ok) return account

  const personId = account.value
  if (personId === actor.id)
    return fail('conflict', 'not-yourself', t('To delete your own account, go to your settings.'))
  const checkAllowed = async (tx: Tx): Promise<Result<Person>> => {
    const organizers = await lockOrganizers(tx)
    if (!organizers.includes(actor.id)) return organizersOnly(t('Only organizers can erase someone’s data.'))
    const person = await store.lockForDeletion(tx, personId)
    if (!person) return noSuchPerson()
    if (person.role === 'organizer') return stillOrganizer(t('They’re an organizer. Make them a member first.'))
    if (person.email !== input.email) return notTheirAddress()
    return ok(person)
  }
  return deletePerson(personId, input.words, checkAllowed, actor)
}

/** A subscriber without an account gets one first, so that everyone is deleted in one way, and imports skip them afterward. */
async function findOrCreateAccountToDelete(
  tx: Tx,
  input: { personId: string; email: string },
): Promise<Result<string>> {
  const subscription = await tx.subscription.findUnique({ where: { id: input.personId } })
  if (!subscription) return ok(input.personId)
  if (subscription.email !== input.email) return notTheirAddress()

  return ok((await lockOrCreateAccount(tx, subscription.email)).id)
}

/**
 * Deletes a person in several transactions: one for each of their boards, which keeps board locks short, and a final
 * one that checks the permission again, frees their seats and deletes their rows. If the deletion is interrupted,
 * requesting it again completes it.
 */
async function deletePerson(
  personId: string,
  words: boolean,
  checkAllowed: (tx: Tx) => Promise<Result<Person>>,
  by: Actor,
): Promise<Result<null>> {
  const allowed = await transaction(checkAllowed)
  if (!allowed.ok) return allowed
  // First erase the copies of the person's topics that were carried over to later boards. Once the originals are
  // anonymized, nothing links the copies to the person.
  const copies = Map.groupBy(words ? await readTopicCopies(db(), personId) : [], ({ boardId }) => boardId)
  for (const [boardId, topics] of copies)
    await transaction(async (tx) => {
      await lockPerson(tx, personId)
      await erasePersonFromBoard(
        tx,
        boardId,
        personId,
        words,
        topics.map(({ topicId }) => topicId),
      )
    })
  for (const boardId of await readBoardIdsOfPerson(db(), personId))
    await transaction(async (tx) => {
      await lockPerson(tx, personId)
      await erasePersonFromBoard(tx, boardId, personId, words)
    })
  return transaction(async (tx) => {
    const still = await checkAllowed(tx)
    if (!still.ok) return still
    const person = still.value
    // Lock the Site row, which changes if this person is the site's contact. Lock it before any event: saving the
    // settings locks in that order too, so the two can't deadlock.
    await lockSite(tx)
    const seats = await erasePersonFromEvents(tx, person)
    await releaseRoles(tx, person, { notOverAt: await readDatabaseTime(tx) })
    const addresses = await store.listEmailAddressesOfPerson(tx, personId, person.email)
    await notifyOrganizersOfDeletedModerator(tx, { personId, addresses }, by)
    // Also erase the person from boards that they joined while the deletion was running.
    for (const boardId of await readBoardIdsOfPerson(tx, personId))
      await erasePersonFromBoard(tx, boardId, personId, words)
    await store.deletePersonRows(tx, person)
    await notify(tx, 'quorum_person', personId)
    for (const payload of seats) await enqueueMail(tx, { kind: 'seat-returned', to: person.email, payload })
    await enqueueMail(tx, { kind: 'farewell', to: person.email, payload: {} })
    await recordAuditEntry(tx, by, { act: 'person-forgotten', subject: 'person', subjectId: personId })
    return ok(null)
  })
}

/** Removes a person's data from a board, and what its notes took of that. */
async function erasePersonFromBoard(
  tx: Tx,
  boardId: string,
  personId: string,
  words: boolean,
  copies?: string[],
): Promise<void> {
  await lockEvent(tx, boardId)

  const removeNames = (erasedIds: string[]) => removeOwnerNames(tx, boardId, { erasedIds })
  await anonymizePersonOnBoard(tx, boardId, personId, words, copies, removeNames)
  if (words) await removeErasedTexts(tx, boardId)

  if (await isUntouchedDraft(tx, boardId)) await enqueueJob(tx, 'redraft-notes', { boardId })
}

/**
 * Deletes a person's RSVPs to future events, and the "With" rows made from their offers. Returns the calendar
 * invitations that must be canceled by email.
 */
async function erasePersonFromEvents(
  tx: Tx,
  { id: personId, withOfferIds }: Person,
): Promise<{ eventId: string; sequence: number }[]> {
  const invited: { eventId: string; sequence: number }[] = []
  await removeOfferRows(tx, withOfferIds, 'all-series')
  const upcoming = await store.listUpcomingRsvpEvents(tx, personId, await readDatabaseTime(tx))
  // One loop does both, because events must be locked in id order.
  for (const eventId of new Set([...upcoming, ...(await listEventIdsShowingOffers(tx, withOfferIds))].sort())) {
    await removeOfferRows(tx, withOfferIds, { eventId })
    const seats = upcoming.includes(eventId) && (await lockSeats(tx, eventId))
    const rsvp = seats && (await findRsvp(tx, eventId, personId))
    if (!rsvp) continue
    await deleteLockedRsvp(tx, rsvp, seats.now)
    if (rsvp.status === 'going' && rsvp.sequence >= 0 && seats.event.status === 'published')
      invited.push({ eventId, sequence: nextCalendarSequence(rsvp.sequence, seats.event.sequence) })
  }
  return invited
}
