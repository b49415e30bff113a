import { refuse } from '#domains/board/model/refusals'
import { readTopicsThatBearName, type TopicRef } from '#domains/board/store/carry-over'
import type { GuestTopics } from '#domains/events/seats-and-waitlist/pending-topics'
import type { Tx } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { proposeTopicForMember } from './commands.ts'
import { carryOverTopicForMember, dropTopicForMember } from './commands-carry-over.ts'
import { readIdForNewTopic } from './queries-sent-topic.ts'

// What the page of an RSVP's link may ask of a board.

/** Refuses a topic without its author's name exactly like someone else's topic, so that asking reveals nothing. */
async function checkTopicBearsName(tx: Tx, topic: TopicRef): Promise<Result<null>> {
  return (await readTopicsThatBearName(tx, [topic])).size > 0 ? ok(null) : refuse('not-yours')
}

/**
 * Whether a link's new topic has the id of one that doesn't bear its author's name. The board accepts a repeat only from
 * its sender, so its answer would reveal the author.
 */
async function countsAsRepeat(tx: Tx, topic: TopicRef): Promise<boolean> {
  const exists = (await tx.topic.count({ where: { boardId: topic.boardId, id: topic.topicId } })) > 0
  return exists && !(await checkTopicBearsName(tx, topic)).ok
}

const proposeOnce: GuestTopics['propose'] = async (tx, { id, ...topic }) => {
  if (id && topic.byRsvpLink && (await countsAsRepeat(tx, { boardId: topic.boardId, topicId: id }))) return ok(null)

  const freeId = await readIdForNewTopic(tx, topic)
  return freeId ? proposeTopicForMember(tx, { ...topic, commandId: id ?? freeId }) : ok(null)
}

export const guestTopics: GuestTopics = {
  propose: proposeOnce,
  bring: carryOverTopicForMember,
  checkBearsName: checkTopicBearsName,
  countsAsRepeat,
  letGo: dropTopicForMember,
}
