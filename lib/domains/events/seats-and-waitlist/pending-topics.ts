import { guestState, isOnWaitlist } from '#domains/events/rules-guest-state'
import { lockPerson } from '#domains/people/person/store'
import { type Tx, transaction } from '#lib/db/client'
import type { Person, Rsvp } from '#lib/db/generated/client'
import { enqueueJob } from '#lib/jobs/queue'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { lockSeats } from './store.ts'

type TopicRef = { boardId: string; topicId: string }
type Proposal = { boardId: string; personId: string; name: string; nameHidden: boolean; going: boolean }

/**
 * The board's functions that let a guest propose, carry over or drop a topic from their RSVP link's page. The route
 * passes them in, because lib/domains/events may not import lib/domains/board.
 */
export type GuestTopics = {
  /** Proposes nothing that the board already has. `id` is set if a program has chosen the topic's id. */
  propose(
    tx: Tx,
    topic: Proposal & { title: string; id?: string | undefined; byRsvpLink?: boolean },
  ): Promise<Result<unknown>>
  bring(
    tx: Tx,
    topic: { eventId: string; person: Person; from: TopicRef; going: boolean; id: string; byRsvpLink: boolean },
  ): Promise<Result<unknown>>
  checkBearsName(tx: Tx, topic: TopicRef): Promise<Result<null>>
  countsAsRepeat(tx: Tx, topic: TopicRef): Promise<boolean>
  letGo(tx: Tx, topic: { eventId: string; personId: string; from: TopicRef }): Promise<Result<unknown>>
}

const maxHeldTopics = 3

/** Keeps a guest's topic off the board until their RSVP is approved. Idempotent. The caller must lock the Event row. */
export async function saveTopicUntilRsvpApproved(
  tx: Tx,
  { id, heldTopics }: Rsvp,
  title: string,
): Promise<Result<null>> {
  if (heldTopics.includes(title)) return ok(null)
  if (heldTopics.length >= maxHeldTopics)
    return fail('conflict', 'too-many-topics', t('You can add more topics once your RSVP is approved.'))
  await tx.rsvp.update({ where: { id }, data: { heldTopics: { push: title } } })
  return ok(null)
}

/** Enqueues a job for each newly approved or seated guest, to post their waiting topics to the board. */
export async function enqueuePendingRsvpTopics(
  tx: Tx,
  rsvps: readonly Pick<Rsvp, 'id' | 'heldTopics'>[],
): Promise<void> {
  for (const { id, heldTopics } of rsvps)
    if (heldTopics.length > 0) await enqueueJob(tx, 'post-topics', { rsvpId: id }, { key: `topics:${id}` })
}

/**
 * Runs the job `post-topics`: posts the topics that waited for an RSVP's approval. A topic that the board refuses keeps
 * waiting, since some boards accept topics only from guests with a seat.
 */
export async function postPendingRsvpTopics(rsvpId: string, board: GuestTopics): Promise<void> {
  await transaction(async (tx) => {
    const where = { id: rsvpId }
    const found = await tx.rsvp.findUnique({ where })
    const person = found && (await lockPerson(tx, found.personId))
    const rsvp = person && (await lockSeats(tx, found.eventId)) && (await tx.rsvp.findUnique({ where }))
    if (!rsvp) return
    const state = guestState(rsvp, person)
    const going = state === 'going'
    if (!going && !isOnWaitlist(state)) return
    const author = {
      boardId: rsvp.eventId,
      personId: person.id,
      name: person.name,
      nameHidden: person.nameHidden,
      going,
    }
    const heldTopics: string[] = []
    for (const title of rsvp.heldTopics) if (!(await board.propose(tx, { ...author, title })).ok) heldTopics.push(title)
    await tx.rsvp.update({ where, data: { heldTopics } })
  })
}
