import { expect, it } from 'vitest'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { openBoard, topicLabel } from '#tests/unit/components/board/support/open-board'
import {
  button,
  click,
  field,
  fill,
  find,
  names,
  press,
  pressKey,
  send,
  text,
  texts,
  type,
} from '#tests/unit/components/board/support/page'
import { wait } from '#tests/unit/components/board/support/pass'

/** The bar has the same button, which only CSS hides. */
async function undo(name: RegExp): Promise<void> {
  await wait(1_100)
  await click(button(name, find('.board-header')))
}

it('takes back Next topic with one Undo', async () => {
  const { site } = await openBoard('mo', discussingTea())
  await press('Next topic')
  expect(text('.stage-note')).toMatch(/^Discussing now\s*Naps/)

  await undo(/^Undo: .*Naps/)

  expect(text('.stage-note')).toMatch(/^Discussing now\s*Tea/)
  expect(texts('[data-home~="list-open"] .topic-title')).toEqual(['Naps'])
  expect(site.board.current?.topicId).toBe('tea')
})

it('takes back Voting and the end of the topic with one Undo', async () => {
  const { site } = await openBoard('mo', discussingTea())
  await press('Phase of the board', 'Voting')
  expect(site.board).toMatchObject({ phase: 'voting', current: null })

  await undo(/^Undo: You started voting/)

  expect(text('.stage-note')).toMatch(/^Discussing now\s*Tea/)
})

it('parks a skipped topic, and says when none is left', async () => {
  const { reload } = await openBoard('mo', discussingTea())
  await press('Timer', 'Skip topic')
  expect(names()).toContainEqual(expect.stringMatching(/^Undo: You parked the topic/))

  await press('Timer', 'Skip topic')
  await reload('ana')
  expect(text()).toContain('No topics are left.')
})

it('takes a new topic during the discussion', async () => {
  await openBoard('ana', discussingTea())

  await press('Propose')
  await send(topicLabel, 'For another hour')

  expect(texts('h3.topic-title')).toContain('For another hour')
})

it('tells a guest that the timer is paused', async () => {
  const { reload } = await openBoard('mo', discussingTea())
  await press('add one minute', 'Pause')

  await reload('ana')
  expect(text('section.stage')).toContain('paused')
})

it('calls only one speaker with a double click', async () => {
  const withHands = ['ana', 'bo'].reduce(
    (board, id) => act(board, by(id), { type: 'raise-hand', participantId: id }),
    discussingTea(),
  )
  await openBoard('mo', withHands)

  for (const count of [1, 2]) await click(button(/^Next speaker/), count)

  expect(text()).toContain('Ana is speaking')
  expect(names()).toContain('Next speaker: Bo')
})

it.each([
  [5, 'Another 0:05?', '0:05 extension'],
  [180, '3 more minutes?', '3-minute extension'],
])('asks about an extension of %i seconds, which a moderator then gives', async (seconds, question, fact) => {
  const { site } = await openBoard(
    'mo',
    discussingTea(withTopics(aBoard({ ladder: [300, seconds], romanVoteSeconds: 0 }))),
  )
  await site.moderate({ type: 'end-timebox' })
  expect(text()).toContain(question)

  await site.act('ana', { type: 'thumb', value: 'up' })
  await site.act('bo', { type: 'thumb', value: 'down' })
  expect(text()).toContain('2 of 3 voted')
  expect(names()).toContain('Thumb up: more time: 1')

  await press(/^Add \d/, 'More for Tea')
  expect(text('dialog')).toContain(fact)
})

it('lets someone who is typing a note vote by keyboard, and go on with the note', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await fill('Add a note to Tea', 'Half a th')
  await site.moderate({ type: 'end-timebox' })
  expect(text()).toContain('To vote, press Esc')

  await pressKey('Escape')
  await type('1ought')

  expect(field('Add a note to Tea').value).toBe('Half a thought')
  expect(text()).toContain('1 of 3 voted')
})

it('needs no vote with real thumbs: the moderator gives more time', async () => {
  const { site, reload } = await openBoard('ana', discussingTea(withTopics(aBoard({ realThumbs: true }))))
  await site.moderate({ type: 'end-timebox' })
  expect(text()).toContain('Show your thumb')
  expect(names().filter((name) => name.startsWith('Thumb'))).toEqual([])

  await reload('mo')
  await press('More time')
  expect(text()).toContain('of 3 minutes')
})
