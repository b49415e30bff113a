import { earlierTopicKey } from '#domains/board/rules/carry-over'
import { readTopicsThatBearName } from '#domains/board/store/carry-over'
import { rsvpTopicId } from '#domains/events/seats-and-waitlist/queries-topic-id'
import { db, type Tx } from '#lib/db/client'
import { newId } from '#lib/ids'

/** A topic that isn't on the board is kept with the RSVP, until the board takes it. */
export type SentTopicView = { title: string; isOnBoard: boolean }

type GuestTopic = { boardId: string; personId: string; title: string }

/** Where the topic is that a browser has just sent for this guest. Null once it is removed, hidden or merged. */
export async function getSentTopic(
  { event, email }: { event: { id: string }; email: string },
  title: string | null,
): Promise<SentTopicView | null> {
  const rsvp = title && (await db().rsvp.findFirst({ where: { eventId: event.id, person: { email } } }))
  if (!rsvp) return null
  if (rsvp.heldTopics.includes(title)) return { title, isOnBoard: false }

  const same = await findSameTopic(db(), { boardId: event.id, personId: rsvp.personId, title })
  return same && same.status !== 'merged' ? { title: same.title, isOnBoard: true } : null
}

/** The id under which to propose a guest's topic. Null if the board has it already. The caller must lock the event. */
export async function readIdForNewTopic(tx: Tx, topic: GuestTopic): Promise<string | null> {
  if (await findSameTopic(tx, topic)) return null

  // A topic that was withdrawn keeps its id.
  const id = rsvpTopicId(topic.boardId, topic.personId, topic.title)
  return (await tx.topic.count({ where: { boardId: topic.boardId, id } })) > 0 ? newId() : id
}

/**
 * The topic on the board that this one would repeat. One that doesn't bear its author's name counts by its title alone,
 * whoever wrote it. Otherwise, sending its title with a guest's link would show whether it is theirs.
 */
async function findSameTopic(tx: Tx, { boardId, personId, title }: GuestTopic) {
  const alike = await tx.topic.findMany({
    where: {
      boardId,
      OR: [{ title }, { id: rsvpTopicId(boardId, personId, title) }],
      status: { not: 'removed' },
      hidden: false,
    },
  })
  if (alike.length === 0) return undefined

  const refOf = ({ id }: { id: string }) => ({ boardId, topicId: id })
  const named = await readTopicsThatBearName(tx, alike.map(refOf))
  const guest = await tx.participant.findFirst({ where: { boardId, personId } })

  return alike.find((one) =>
    named.has(earlierTopicKey(refOf(one))) ? one.authorId === guest?.id : one.title === title,
  )
}
