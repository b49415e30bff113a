import type { Id } from '#domains/board/model/state'
import type { Chance } from '#tests/faults/chance'
import { type Cast, type Ids, idOf } from '#tests/faults/telling'

/**
 * A command in a scenario. Both variants have the same commands in the same order, but with different senders and targets.
 */
export type Act = { who: keyof Cast; at: number; command: { type: string; [key: string]: unknown } }

const TOPICS = 7
const STEPS = 24
const VOTES_EACH = 3
const VOTERS = 3

const mo = (command: Act['command']): Act => ({ who: 'others', at: 0, command })

/**
 * Hidden votes. The variants differ in the authors of anonymous topics and in the topics that voters choose. Meanwhile
 * topics are merged, unmerged, withdrawn, removed and restored, and voters are removed. The observers vote too, the same in
 * both variants. Votes from before the event become early interest.
 */
export function hiddenVotes(chance: Chance, variant: 0 | 1, ids: Ids): Act[] {
  const topics = Array.from({ length: TOPICS }, () => idOf(chance))
  const proposals = topics.map((id, at): Act => {
    const command = { id, type: 'propose', title: `Topic ${at} of words` }
    if (at % 2 === 1) return { who: 'voters', at: 0, command }
    return { who: 'authors', at: (at / 2 + variant) % 2, command: { ...command, anonymous: true } }
  })
  const [removal, taken] = [idOf(chance), idOf(chance)]
  const early = (at: number, topicId: Id | undefined): Act => ({
    ...{ who: 'voters', at: (at + variant) % 2, command: { type: 'vote', topicId } },
  })
  return [
    ...proposals,
    ...[early(0, topics[1]), early(1, topics[3])],
    mo({ type: 'fresh-ballots' }),
    mo({ type: 'set-phase', phase: 'voting' }),
    { who: 'others', at: 1, command: { type: 'vote', topicId: topics[1] } },
    { who: 'others', at: 2, command: { type: 'vote', topicId: topics[2] } },
    ...votesOf(chance, topics, variant),
    mo({ type: 'remove-participant', id: taken, participantId: ids.voters[0] }),
    mo({ type: 'undo', actId: taken }),
    mo({ type: 'merge-topics', topicId: topics[1], intoId: topics[2] }),
    mo({ type: 'remove-topic', id: removal, topicId: topics[3] }),
    mo({ type: 'undo', actId: removal }),
    mo({ type: 'unmerge-topic', topicId: topics[1] }),
    mo({ type: 'merge-topics', topicId: topics[5], intoId: topics[6] }),
    // Withdrawn by its author; its voters get their votes back.
    { who: 'authors', at: variant, command: { type: 'withdraw-topic', topicId: topics[4] } },
    mo({ type: 'remove-participant', participantId: ids.voters[1] }),
  ]
}

/** Hidden paper votes: entered for different topics, corrected, and on a merged topic. */
export function paperVotes(chance: Chance, variant: 0 | 1): Act[] {
  const [one, other, third] = [idOf(chance), idOf(chance), idOf(chance)]
  const votes = (topicId: Id, count: number): Act => mo({ type: 'set-paper-votes', topicId, votes: count })
  const [mine, yours] = variant === 0 ? [one, other] : [other, one]
  return [
    ...[one, other, third].map((id) => mo({ id, type: 'propose', title: 'A topic of words' })),
    mo({ type: 'set-phase', phase: 'voting' }),
    mo({ type: 'set-paper-voters', count: 2 }),
    ...[votes(mine, 2), votes(yours, 1), votes(mine, 1), votes(yours, 0)],
    mo({ type: 'merge-topics', topicId: one, intoId: third }),
  ]
}

/** Votes, withdrawn votes and "done voting" in the same order, but for different topics in each variant. */
function votesOf(chance: Chance, topics: readonly Id[], variant: 0 | 1): Act[] {
  const cast = Array.from({ length: VOTERS }, () => new Set<number>())
  return Array.from({ length: STEPS }, (): Act => {
    const at = chance.between(0, VOTERS - 1)
    const mine = cast[at] ?? new Set()
    const topic = chance.between(0, TOPICS - 1)
    const shift = variant === 0 ? 0 : at + 1
    const topicId = topics[(topic + shift) % TOPICS] ?? ''
    const act = (command: Act['command']): Act => ({ who: 'voters', at, command })
    if (mine.delete(topic)) return act({ type: 'unvote', topicId })
    if (mine.size >= VOTES_EACH) return act({ type: 'set-done', done: topic % 2 === 0 })
    mine.add(topic)
    return act({ type: 'vote', topicId })
  })
}

/**
 * A whole event. The topics get the same number of votes in both variants, but from different people, and the authors of
 * anonymous topics differ. In a tie, topics of authors who were not heard yet come first. An anonymous topic counts as
 * having no author: it must come before the named one, and must not mark its author as heard.
 */
export function wholeMeeting(chance: Chance, variant: 0 | 1): Act[] {
  const [first, hidden, tied, late, other, box, next] = [0, 1, 2, 3, 4, 5, 6].map(() => idOf(chance))
  const propose = (at: number, id: Id | undefined, title: string, more: object = {}): Act => ({
    ...{ who: 'authors', at, command: { id, type: 'propose', title: `${title} of words`, ...more } },
  })
  const vote = (who: keyof Cast, at: number, topicId: Id | undefined): Act => ({
    ...{ who, at, command: { type: 'vote', topicId } },
  })
  const one = variant
  const two = 1 - variant
  return [
    // One author is heard first; otherwise the tie would be decided at random, differently in each variant.
    propose(0, first, 'The first'),
    mo({ type: 'set-phase', phase: 'discussing' }),
    mo({ type: 'start-topic', id: box, topicId: first }),
    mo({ type: 'finish-topic', timeboxId: box }),
    mo({ type: 'set-phase', phase: 'voting' }),
    propose(variant, hidden, 'A hidden one', { anonymous: true }),
    propose(0, tied, 'A tied one'),
    propose(1, late, 'A late one'),
    propose(0, other, 'Another one'),
    ...[vote('voters', 2, hidden), vote('others', 1, hidden), vote('voters', one, hidden)],
    ...[vote('voters', 2, tied), vote('others', 2, tied), vote('voters', two, tied)],
    ...[vote('voters', one, late), vote('voters', two, other)],
    mo({ type: 'set-phase', phase: 'discussing' }),
    mo({ type: 'start-topic', id: next, topicId: hidden }),
    mo({ type: 'finish-topic', timeboxId: next }),
    mo({ type: 'set-phase', phase: 'closed' }),
  ]
}
