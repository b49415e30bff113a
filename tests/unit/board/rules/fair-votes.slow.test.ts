import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { isAuthorShown } from '#domains/board/model/state'
import { totalVotesCastBy } from '#domains/board/rules/votes'
import { playOnce } from '#tests/unit/board/always'
import { historyOf, type Step } from '#tests/unit/board/histories'

/** Commands that affect votes, the common ones more often. */
const aboutVotes = historyOf([
  ...(['propose', 'vote', 'vote', 'vote', 'unvote', 'undo', 'undo', 'undo', 'change-settings'] as const),
  ...(['merge-topics', 'unmerge-topic', 'fresh-ballots', 'claim-guest', 'withdraw-topic', 'remove-topic'] as const),
  ...(['set-paper-voters', 'set-paper-votes', 'set-phase', 'remove-participant', 'forget'] as const),
  ...(['start-topic', 'finish-topic', 'next-topic', 'set-phase'] as const),
])

const onPaper = historyOf([
  ...(['set-paper-votes', 'set-paper-votes', 'set-paper-votes', 'set-paper-voters', 'withdraw-topic', 'undo'] as const),
  ...(['merge-topics', 'merge-topics', 'merge-topics', 'unmerge-topic', 'unmerge-topic', 'change-settings'] as const),
])

const [votes, paper] = [playOnce(aboutVotes, 500), playOnce(onPaper, 500)]

/** Checks a property of every history. */
const always = (holds: (steps: Step[]) => void, histories = votes) => histories(({ steps }) => holds(steps))

const rulesOf = ({ settings: { stacking, selfVotes, votesNamed } }: Board) => ({ stacking, selfVotes, votesNamed })
const anyVotes = (board: Board) => [...board.ballots.keys()].some((id) => totalVotesCastBy(board, id) > 0)

describe('in any history', () => {
  it('votes keep the rules under which they were cast', async () => {
    await always((steps) => {
      for (const { before, after } of steps) if (anyVotes(before)) expect(rulesOf(after)).toEqual(rulesOf(before))
    })
  })

  it('no one votes for their own topic if the board forbids it, merged or not', async () => {
    await always((steps) => {
      // A guest may have voted for a topic that turns out to be their own.
      if (steps.some(({ events }) => events?.some(({ type }) => type === 'guest-merged'))) return

      // A merge keeps the vote of an author who isn't shown yet, whom a drop in the count would reveal.
      const keptByMerge = new Set<string>()
      for (const { after, events } of steps) {
        if (after.settings.selfVotes) continue

        const isMerge = events?.some(({ type }) => type === 'topics-merged')
        for (const topic of after.topics.values()) {
          if (topic.status === 'removed' || topic.anonymous || !after.ballots.get(topic.authorId)?.has(topic.id))
            continue
          if (isMerge && !isAuthorShown(after, topic)) keptByMerge.add(topic.id)
          expect(keptByMerge).toContain(topic.id)
        }
      }
    })
  })

  it('there are no more paper votes than the voters on paper have, each counted once', async () => {
    await always((steps) => {
      for (const { after } of steps) {
        const { stacking, votesEach } = after.settings
        const over = ['removed', 'merged', 'discussed']
        const counted = [...after.topics.values()].filter(({ status }) => !over.includes(status))
        const all = counted.reduce((sum, { paperVotes }) => sum + paperVotes, 0)
        const most = counted.reduce((top, { paperVotes }) => Math.max(top, paperVotes), 0)
        const { paperVoters } = after
        expect(all <= paperVoters * votesEach && most <= paperVoters * (stacking ? votesEach : 1)).toBe(true)
      }
    }, paper)
  })

  it('a guest who has signed in before the close has no second ballot', async () => {
    await always((steps) => {
      const guests = new Set<string>()
      for (const { after, events } of steps) {
        for (const event of events ?? [])
          if (event.type === 'guest-merged' && after.stage !== 'closed') guests.add(event.guestId)
        for (const id of guests) expect(after.ballots.has(id)).toBe(false)
      }
    })
  })
})
