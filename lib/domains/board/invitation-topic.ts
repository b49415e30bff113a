import type { Claim } from '#domains/board/context/guest-cookie'
import { refuse } from '#domains/board/model/refusals'
import { type Id, newBoard } from '#domains/board/model/state'
import type { MeetingTimes } from '#domains/board/rules/meeting-time'
import { type Identity, readIdentities } from '#domains/board/store/identities'
import { readBoard } from '#domains/board/store/read'
import { refuseNoSuchBoard, refuseNotJoined } from '#domains/board/write/access-refusals'
import { CommandBatch, type LockedBoard } from '#domains/board/write/command-batch'
import { lookupIdsOf, namedIdentityOf } from '#domains/board/write/identity-of-claim'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import type { EventStatus } from '#domains/events/rules-status'
import { saveTopicUntilRsvpApproved } from '#domains/events/seats-and-waitlist/pending-topics'
import { findRsvp, lockEvent } from '#domains/events/store'
import { findPersonByEmail, lockPerson } from '#domains/people/person/store'
import { getSite } from '#domains/site/queries'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, runTransactionOrRollBack, type Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { getPrivacy } from './privacy.ts'
import { readIdForNewTopic } from './queries-sent-topic.ts'

// The topic that an invitation's page asks for. Invitations get forwarded, so their token proposes nothing: the board
// decides, by the browser's cookies, as if the topic had been typed there.

/** A browser on the invitation's page. `email` is that of the guest whom the page shows, and `browser` its cookie's hash. */
export type Sender = { claim: Claim; email: string; browser: string | null }

type InvitedEvent = MeetingTimes & { id: Id; status: EventStatus }
type Topic = { id: Id; title: string }

/** `seatBrowser` is set if the browser has joined the board with its seat. Its cookie must then say so. */
type Proposed = { seatBrowser: string | undefined }

/** Whether the board would take a topic from this browser. */
export async function getMayProposeFromInvitation(sender: Sender, event: InvitedEvent): Promise<boolean> {
  const who = await readInvitedGuest(db(), sender, event.id)
  if (!who) return false

  const board = (await readBoard(db(), event.id)) ?? (await unopenedBoardOf(event))
  return tryWithoutSaving(event.id, board, sender, who).ok
}

/** Proposes the topic, or keeps it until the guest's RSVP is approved. A repeat changes nothing. */
export function proposeFromInvitation(
  sender: Sender,
  eventId: Id,
  typed: { id?: Id | undefined; title: string },
): Promise<Result<Proposed>> {
  return runTransactionOrRollBack(async (tx) => {
    const title = await withoutSecretLinks(tx, typed.title)

    // With the event locked, no one approves the RSVP between reading it and keeping its topic.
    const person = await findPersonByEmail(tx, sender.email)
    if (person) await lockPerson(tx, person.id)
    await lockEvent(tx, eventId)

    const who = await readInvitedGuest(tx, sender, eventId)
    if (!who) return refuseNotJoined(sender.claim)
    if (who.unapproved) return keepUntilApproved(tx, eventId, sender, who, title)

    const freeId = await readIdForNewTopic(tx, { boardId: eventId, personId: who.personId, title })
    const topic = freeId ? { id: typed.id ?? freeId, title } : null
    const propose = (batch: CommandBatch) => joinAndPropose(batch, sender, who, topic)
    return (await runCommandsOnLockedBoard(tx, eventId, topic ? [topic.id] : [], propose)) ?? refuseNoSuchBoard()
  })
}

/** Null unless the browser's session or seat is that of the page's guest. */
async function readInvitedGuest(tx: Tx, { claim, email }: Sender, eventId: Id): Promise<Identity | null> {
  const who = namedIdentityOf(claim, await readIdentities(tx, eventId, lookupIdsOf(claim)))
  const guest = who && (await findPersonByEmail(tx, email))

  return guest && guest.id === who.personId ? who : null
}

/** Proposes a topic on a board in memory. A guest who awaits approval is judged as they will be once they have it. */
function tryWithoutSaving(eventId: Id, board: LockedBoard, sender: Sender, who: Identity): Result<Proposed> {
  const approved = who.unapproved ? { ...who, unapproved: false, going: true } : who
  return joinAndPropose(new CommandBatch(eventId, board, new Map()), sender, approved, { id: newId(), title: '?' })
}

async function unopenedBoardOf(event: InvitedEvent): Promise<LockedBoard> {
  const settings = { ...(await getSite()).board, ...(await getPrivacy(event.id)) }
  const now = Date.now()
  return { board: newBoard(settings, now), status: event.status, now, meeting: event }
}

/** `topic` is null for a repeat. That still joins, since the first answer may have been lost with its cookie. */
function joinAndPropose(batch: CommandBatch, sender: Sender, who: Identity, topic: Topic | null): Result<Proposed> {
  const { claim } = sender
  // The board adds a member by itself.
  const joined = who.seat ? joinWithSeat(batch, sender, who) : ok({ seatBrowser: undefined })
  if (!joined.ok || !topic) return joined

  const { seatBrowser } = joined.value
  const admitted = claim.seat && seatBrowser ? { ...claim, seat: { ...claim.seat, browser: seatBrowser } } : claim
  const proposed = batch.decideRequest(
    { type: 'command', claim: admitted, command: { type: 'propose', details: '', ...topic } },
    who,
  )
  if (proposed.ok) return joined

  return proposed.failure.code === 'id-reused' ? refuseCorrectedText() : proposed
}

/** The guest changed the text while the form was on its way. */
function refuseCorrectedText(): Result<never> {
  const message = t(
    'Your first wording is already on the board, where you can edit it. Propose this only if it’s another topic.',
  )
  return fail('conflict', 'already-proposed', message)
}

function joinWithSeat(batch: CommandBatch, { claim, browser }: Sender, who: Identity): Result<Proposed> {
  const body = { id: newId(), name: who.name, keepName: true, watching: true } as const
  const joined = batch.decideRequest({ type: 'join', claim, browser, ...body }, who)
  if (!joined.ok) return joined

  // A name that appears in the list of people together with a topic would show who wrote it.
  const { participantId, seatBrowser } = joined.value
  const [before, after] = [batch.before, batch.board].map(({ participants }) => participants.get(participantId ?? ''))
  if (batch.board.settings.chathamHouse && after?.listed && !before?.listed) return refuse('join-first')

  return ok({ seatBrowser })
}

async function keepUntilApproved(
  tx: Tx,
  eventId: Id,
  sender: Sender,
  who: Identity,
  title: string,
): Promise<Result<Proposed>> {
  await createBoardIfMissing(tx, eventId, false)
  const board = await readBoard(tx, eventId)
  const allowed = board ? tryWithoutSaving(eventId, board, sender, who) : refuseNoSuchBoard()
  if (!allowed.ok) return allowed

  const rsvp = await findRsvp(tx, eventId, who.personId)
  if (!rsvp || rsvp.status === 'cancelled') return refuse('not-approved')

  const kept = await saveTopicUntilRsvpApproved(tx, rsvp, title)
  return kept.ok ? ok({ seatBrowser: undefined }) : kept
}
