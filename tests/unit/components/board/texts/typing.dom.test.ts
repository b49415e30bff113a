import { expect, it } from 'vitest'
import { viewBoard } from '#domains/board/view/view'
import { discussingTea, withTopics } from '#tests/unit/board/boards'
import { openBoard, takeawayLabel, topicLabel } from '#tests/unit/components/board/support/open-board'
import {
  click,
  field,
  fill,
  press,
  pressKey,
  send,
  text,
  texts,
  type,
  unfold,
} from '#tests/unit/components/board/support/page'

it.each([{ type: 'finish-topic' }, { type: 'next-topic', topicId: 'naps' }] as const)(
  'runs no command for a note that is typed during $type, and saves it under its topic',
  async (command) => {
    const { site } = await openBoard('mo', discussingTea())
    await fill('Add a note to Tea', 'We ')

    await site.moderate(command)
    expect(text('#stage')).toBe('Naps')
    await type('agree again\n')

    expect(site.lines).toEqual(['tea: We agree again'])
    expect(site.received).toEqual(['add-line'])
  },
)

it('runs no key after the topic field has disappeared, until Escape', async () => {
  const { site } = await openBoard('mo', withTopics())
  await fill(topicLabel, 'On ')
  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  await site.moderate({ type: 'start-topic', topicId: 'tea' })

  await type('managing teams')
  await pressKey('Escape')
  await pressKey('h')

  expect(site.received).toEqual(['raise-hand'])
})

it('lets a guest finish a note after its topic has ended, and counts it on the topic’s card', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await fill('Add a note to Tea', 'Half a th')
  await site.moderate({ type: 'finish-topic' })
  expect(text()).toContain('Waiting for the moderator')

  await type('ought\n')
  expect(text('.stage-notes')).toContain('Half a thought')

  await unfold('Discussed · 1')
  expect(text()).toContain('Notes · 1')
})

it('keeps an action’s kind, owner and date over a reload, and starts the next note without them', async () => {
  const { site, reload } = await openBoard('ana', discussingTea())
  await fill('Add a note to Tea', 'Buy cups')
  await fill('Kind of note', 'action')
  await fill('Due date', '2027-02-01')
  await press('Me')

  await reload()
  const values = () => ['Kind of note', 'Who will do it?', 'Due date'].map((label) => field(label).value)
  expect(values()).toEqual(['action', 'ana', '2027-02-01'])

  await click(field('Add a note to Tea'))
  await pressKey('Enter')
  expect(text('.stage-notes')).toMatch(/Buy cups Ana, due February 1/)
  expect(viewBoard(site.board, 'moderator').lines).toMatchObject([{ kind: 'action', ownerId: 'ana' }])

  await type('And')
  expect(field('Kind of note').value).toBe('note')
  await fill('Kind of note', 'action')
  expect(values()).toEqual(['action', '', ''])
})

/** Pastes and sends a text that is over the field's limit. */
async function expectKeptWhole(label: string | RegExp, limit: number): Promise<void> {
  const pasted = 'x'.repeat(limit + 7)
  await send(label, pasted)

  expect(texts('.refusal, .field-error')).toEqual([expect.stringMatching(new RegExp(`\\b${limit}\\b`))])
  expect([field(label).value, field(label).hasAttribute('maxlength')]).toEqual([pasted, false])
  await fill(label, '')
}

it('keeps a topic or a note that is too long whole, and names the limit', async () => {
  const { site } = await openBoard('mo', withTopics())
  await expectKeptWhole(topicLabel, 140)

  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  await site.moderate({ type: 'start-topic', topicId: 'tea' })
  await expectKeptWhole('Add a note to Tea', 500)
})

it('keeps a takeaway or an answer that is too long whole, and names the limit', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await site.moderate({ type: 'set-phase', phase: 'closed' })
  await expectKeptWhole(takeawayLabel, 500)

  await press('Skip')
  await expectKeptWhole(/^What should we remember/, 500)
})
