import { expect, it } from 'vitest'
import { discussingTea, eventTomorrow, withTopics } from '#tests/unit/board/boards'
import { refusalWords } from '#tests/unit/components/board/support/live-site'
import { notSaved, openBoard, takeawayLabel, topicLabel } from '#tests/unit/components/board/support/open-board'
import { click, field, fill, find, names, pressKey, send, text, texts } from '#tests/unit/components/board/support/page'
import { wait } from '#tests/unit/components/board/support/pass'

// Every text that the server refuses comes back, once.

it('returns a refused topic to its field as it was', async () => {
  const { site } = await openBoard('ana', withTopics())
  site.refuseNextCommand()
  await click(field('Post anonymously'))
  await send(topicLabel, 'Biscuits')
  expect(text('.topic-form .field-error')).toBe(refusalWords)
  expect(field(topicLabel).value).toBe('Biscuits')

  await pressKey('Enter')
  expect(text()).toContain('Your topic, anonymous')
  expect(notSaved()).toEqual([])
})

it('keeps a refused takeaway, which is back in its field after a reload', async () => {
  const { site, reload } = await openBoard('ana', discussingTea())
  await site.moderate({ type: 'set-phase', phase: 'closed' })
  site.refuseNextCommand()
  await send(takeawayLabel, 'A good hour')
  expect(notSaved()).toEqual([expect.stringMatching(/A good hour.*That didn’t work\./)])

  await reload()
  expect(field(takeawayLabel).value).toBe('A good hour')
  expect(notSaved()).toEqual([])
})

/** Ana's notes “Green” and “White” reach the server only after their topic is removed. */
async function twoRefusedNotes() {
  const { site, reload } = await openBoard('ana', discussingTea())
  const resume = site.hold('commands')
  for (const note of ['Green', 'White']) await send('Add a note to Tea', note)
  await site.moderate({ type: 'finish-topic' })
  await site.moderate({ type: 'remove-topic', topicId: 'tea' })
  await site.moderate({ type: 'set-phase', phase: 'closed' })
  await resume()
  return { site, reload }
}

it('keeps the notes that were on their way when their topic was removed, also after a reload', async () => {
  const { reload } = await twoRefusedNotes()
  const both = ['Green', 'White'].map((note) => expect.stringMatching(`${note}.*no longer on the board`))
  expect(notSaved()).toEqual(both)

  await reload()
  expect(notSaved()).toEqual(both)
  expect(field(takeawayLabel).value).toBe('')
  expect(names()).not.toContain('Try again')
})

it('doesn’t take a takeaway for a refused note with the same words', async () => {
  const { site } = await twoRefusedNotes()
  await fill(takeawayLabel, 'Green')
  await fill(takeawayLabel, 'White')
  expect(notSaved()).toHaveLength(2)
  expect(texts('.takeaway-note .refusal')).toEqual([])

  await pressKey('Enter')
  expect(site.takeaways).toEqual(['White'])
  expect(notSaved()).toHaveLength(2)
})

it('spares the next text at a second press on Discard', async () => {
  await twoRefusedNotes()
  await wait(1_100)

  for (const _press of [1, 2]) await click(find('.not-saved li:first-child button', 'Discard'))

  expect(notSaved()).toEqual([expect.stringContaining('White')])
})

it('takes a note that wasn’t sent in a rehearsal out of its field at Start over', async () => {
  const { site } = await openBoard('ana', discussingTea(), { event: eventTomorrow })
  await fill('Add a note to Tea', 'Never sent')

  await site.moderate({ type: 'start-over' })
  expect(names('textarea')).toContain(topicLabel)
  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  await site.moderate({ type: 'start-topic', topicId: 'naps' })

  expect(field('Add a note to Naps').value).toBe('')
  expect(notSaved()).toEqual([expect.stringMatching(/Never sent.*before the board started over/)])
  expect(names('.not-saved button')).toEqual(['Copy', 'Discard'])
})
