import { expect, it } from 'vitest'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import { TopicCard } from '#components/board/topics/card.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const card = (who: string | null, board: Board) => shownTo(who, board, TopicCard, { topicId: 'tea' })
const sheet = (who: string | null, board: Board) => shownTo(who, board, TopicSheet, { topicId: 'tea' })
const stage = (who: string | null, board: Board) => wordsOf(shownTo(who, board, CurrentTopicPanel, {}))
const offered = () => act(withTopics(), by('bo'), { type: 'offer-intro', topicId: 'tea' })

const anonymous = () =>
  act(aBoard(), by('ana'), { type: 'propose', id: 'tea', title: 'Tea', details: '', anonymous: true })

it('offers to introduce topics without a known author, unless somebody else does', () => {
  expect(sheet('bo', anonymous())).toContain('aria-label="Introduce Tea"')
  for (const html of [
    sheet('bo', withTopics()),
    sheet('mo', offered()),
    sheet(null, offered()),
    sheet(null, withTopics()),
  ])
    expect(html).not.toContain('Introduce')
  expect(sheet('bo', offered())).toContain('aria-label="Don’t introduce Tea"')
  // People who speak to their device say what they read, so the label begins with it.
  for (const board of [anonymous(), offered()])
    expect(sheet('bo', board)).toMatch(/aria-label="([^"]*[Ii]ntroduce) Tea"[^>]*><svg.*?<\/svg>\1</)
})

it('offers it to hidden authors, too, so that nobody can tell them apart', () => {
  const secret = withTopics(aBoard({ topicsHidden: true, authorsHidden: true }))
  expect(sheet('ana', secret)).not.toContain('Introduce')
  const voting = act(secret, by('mo'), { type: 'set-phase', phase: 'voting' })
  for (const who of ['ana', 'bo']) expect(sheet(who, voting)).toContain('aria-label="Introduce Tea"')
})

it('says who introduces a topic, on its card and on the stage, but not to outsiders', () => {
  expect(wordsOf(card('ana', offered()))).toContain('Your topic · Bo will introduce it')
  expect(wordsOf(card('bo', offered()))).toContain('you’ll introduce it')
  expect(wordsOf(card(null, offered()))).not.toContain('Bo')
  const discussing = act(offered(), by('mo'), { type: 'set-phase', phase: 'discussing' })
  const next = act(discussing, by('mo'), { type: 'move-topic', topicId: 'tea', beforeId: 'naps' })
  expect(stage('ana', next)).toContain('Bo will introduce it')
  const started = act(next, by('mo'), { type: 'start-topic', topicId: 'tea' })
  expect(stage('ana', started)).toContain('introduced by Bo')
  expect(stage('bo', started)).toContain('introduced by you')
})
