import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Board } from '#components/board/board.tsx'
import { TopicsSoFar, type TopicsView } from '#components/events/topics-so-far.tsx'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, noon, withTopics } from '#tests/unit/board/boards'
import { event } from '#tests/unit/components/board/support/board-event'
import { wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

// Tea is Ana's, Naps are Bo's.
const board = withTopics(aBoard({ topicsHidden: true }))

/** What a person reads on a board with hidden topics. */
function read(who: string, cancelled = false, seen = board): string {
  const moderator = who === 'mo'
  const viewer = { member: { id: `person-${who}`, name: who }, going: false, moderator }
  const shown = { ...viewBoard(seen, moderator ? 'moderator' : 'participant'), cancelled }
  const first = {
    boardId: 'board',
    view: shown,
    me: privateViewOfParticipant(seen, who, moderator),
    present: 2,
    now: noon,
    viewer,
  }
  return wordsOf(renderToStaticMarkup(createElement(Board, { first, event })))
}

it('says how many topics others have proposed, and when they show', () => {
  expect(read('ana')).toMatch(/1 topic from other people\. You’ll see each other’s topics when voting starts\. .*Tea/)
  expect(read('mo')).toMatch(/Only moderators can see all topics until voting starts\. .*Tea.*Naps/)
})

it('never says that there are no topics while others have some', () => {
  const without = act(board, by('ana'), { type: 'withdraw-topic', topicId: 'tea' })
  expect(read('ana', false, without)).toContain('You haven’t proposed a topic yet.')
  expect(read('ana', false, aBoard({ topicsHidden: true }))).toContain('No topics yet.')
  const onPage = (secret: number) => {
    const topics: TopicsView = { stage: 'before', live: false, proposing: true, voting: false, topics: [], secret }
    return wordsOf(renderToStaticMarkup(createElement(TopicsSoFar, { board: topics, slug: 'may', past: false })))
  }
  expect(onPage(1)).toContain('1 topic so far. You’ll see it when voting starts.')
  expect(onPage(3)).toContain('3 topics so far. You’ll see them when voting starts.')
  expect(onPage(0)).toContain('What should we talk about?')
})

it('promises no vote once the event is canceled', () => {
  expect(read('ana', true)).not.toContain('when voting starts')
})
