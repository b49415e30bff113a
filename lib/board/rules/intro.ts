import type { RefusalCode } from '#lib/board/model/refusals'
import type { Id } from '#lib/board/model/state'
import type { Situation } from './situation.ts'
import { checkNotHidden } from './timebox.ts'
import { checkTopicOpen } from './votes.ts'

/** Why this participant may not offer to introduce a topic, or null. */
export function checkOfferIntro(situation: Situation, topicId: Id): RefusalCode | null {
  const closed = checkTopicOpen(situation, topicId)
  if (closed) return closed
  const topic = situation.topic(topicId)
  // Until voting starts, no participant but the author can read this topic, so an offer would reveal the author.
  if (topic?.secret) return 'not-readable-yet'
  return topic?.introducerId ? 'introduced-already' : checkNotHidden(topic)
}

/** Why an offer to introduce a topic may not be withdrawn, or null. Moderators may withdraw anyone's. */
export function checkWithdrawIntro(situation: Situation, topicId: Id): RefusalCode | null {
  const closed = checkTopicOpen(situation, topicId)
  if (closed) return closed
  const introducerId = situation.topic(topicId)?.introducerId
  if (!introducerId) return 'not-introduced'
  return situation.person(introducerId)?.mine || situation.me?.moderator ? null : 'not-yours'
}
