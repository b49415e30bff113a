import { expect, it } from 'vitest'
import { discussingTea } from '#tests/unit/board/boards'
import { notSaved, openBoard, takeawayLabel } from '#tests/unit/components/board/support/open-board'
import {
  button,
  click,
  field,
  fill,
  focused,
  nameOf,
  press,
  send,
  text,
  texts,
} from '#tests/unit/components/board/support/page'
import { pass, wait } from '#tests/unit/components/board/support/pass'

const question = /^What should we remember\?/
const nextTopic = { type: 'next-topic', topicId: 'naps' } as const

/** Returns all that screen readers are told from now on. */
function recordAnnouncements(): string[] {
  const spoken: string[] = []
  const region = document.querySelector('.board > [aria-live]') as Element
  new MutationObserver((changes) => {
    spoken.push(...changes.flatMap(({ addedNodes }) => [...addedNodes].map(({ textContent }) => textContent ?? '')))
  }).observe(region, { childList: true })
  return spoken
}

it('asks about the ended topic once, without taking the focus, and not after an undo', async () => {
  const { site } = await openBoard('ana', discussingTea())
  const spoken = recordAnnouncements()
  await pass(() => button('Menu').focus())

  const actId = await site.moderate(nextTopic)
  expect(nameOf(field(question))).toBe('What should we remember? Tea')
  expect(focused()).toBe(button('Menu'))
  await wait(4_000)

  await site.moderate({ type: 'undo', actId })
  expect(texts('.takeaway-note')).toEqual([])
  await site.moderate(nextTopic)
  await wait(4_000)

  expect(spoken.filter((words) => words.includes('should we remember'))).toEqual([
    expect.stringMatching(/What should we remember\? One sentence on “.Tea.”/),
  ])
})

it('takes the answer only from its own field', async () => {
  const { site } = await openBoard('ana', discussingTea())
  const spoken = recordAnnouncements()
  await site.moderate(nextTopic)

  await send('Add a note to Naps', 'Twenty minutes')
  await send(question, 'Green wins')
  await wait(4_000)

  expect(text('.takeaway-note')).toMatch(/^Tea\s*Green wins$/)
  expect([...site.board.lines.values()]).toMatchObject([
    { topicId: 'naps', kind: 'note', text: 'Twenty minutes' },
    { topicId: 'tea', kind: 'takeaway', text: 'Green wins' },
  ])
  expect(spoken.join()).toContain('Note saved.')
})

it('lets an empty answer give way to the next question once it loses the focus', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await site.moderate(nextTopic)
  await click(field(question))

  await site.moderate({ type: 'finish-topic' })
  expect(nameOf(field(question))).toMatch(/Tea$/)

  await pass(() => field(question).blur())
  expect(nameOf(field(question))).toMatch(/Naps$/)
})

it('saves an answer that is on its way at the closing', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await site.moderate(nextTopic)
  const resume = site.hold('commands')
  await send(question, 'Green wins')

  await site.moderate({ type: 'set-phase', phase: 'closed' })
  await resume()

  expect(site.lines).toEqual(['tea: Green wins'])
  expect(notSaved()).toEqual([])
})

it('starts the closing round with a begun answer, also after a reload, and then asks the other questions', async () => {
  const { site, reload } = await openBoard('ana', discussingTea())
  await site.moderate(nextTopic)
  await fill(question, 'Green wins')
  await site.moderate({ type: 'add-line', topicId: 'tea', kind: 'takeaway', text: 'Black wins' })
  await site.moderate({ type: 'set-phase', phase: 'closed' })

  await reload()
  expect(field(question).value).toBe('Green wins')
  await press('Add')
  expect(field(takeawayLabel).value).toBe('')
  await press('Skip')

  expect(nameOf(field(question))).toBe('What should we remember? Naps')
  expect(site.lines).toEqual(['tea: Black wins', 'tea: Green wins'])
  expect(site.received).toEqual(['add-line'])
})

it('keeps skipped questions as strips, also after a reload', async () => {
  const { site, reload } = await openBoard('ana', discussingTea())
  await site.moderate({ type: 'set-phase', phase: 'closed' })
  await press('Skip', 'Skip')

  await reload()
  await press(/^One sentence on “.The whole hour/)
  expect(focused()).toBe(field(takeawayLabel))
  await send(takeawayLabel, 'A good hour')

  await press(/^One sentence on “.Tea/)
  await send(question, 'Green wins')
  expect([site.takeaways, site.lines]).toEqual([['A good hour'], ['tea: Green wins']])
})
