import { expect, it } from 'vitest'
import { act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { openBoard, topicLabel } from '#tests/unit/components/board/support/open-board'
import {
  button,
  click,
  descriptionOf,
  dialog,
  field,
  fill,
  focused,
  names,
  press,
  pressKey,
  text,
} from '#tests/unit/components/board/support/page'

// A command shows that it waits, and a second press does no harm.

it('doesn’t complain of an empty field at a second press on Propose, unless the first is answered', async () => {
  const { site } = await openBoard('mo', withTopics())
  const resume = site.hold('commands')
  await fill(topicLabel, 'Cups')
  await press('Propose', 'Propose')
  expect(field(topicLabel).getAttribute('aria-invalid')).not.toBe('true')

  await resume()
  expect(button('Propose').getAttribute('aria-busy')).toBe('false')
  await press('Propose')
  expect(descriptionOf(field(topicLabel))).toContain('Enter a topic first')
  expect(site.received).toEqual(['propose'])
})

it('closes a menu once the board shows its command, even if the answer is late', async () => {
  const { site } = await openBoard('mo', withTopics())
  site.hold('answers')

  await press('More for Naps', 'Park Naps')

  expect(dialog()).toBeNull()
  expect(site.received).toEqual(['park-topic'])
})

it('keeps a menu open until the answer, and then takes the same command again', async () => {
  const { site } = await openBoard('mo', discussingTea())
  const resume = site.hold('commands')
  await press('Timer', 'Add a minute')
  expect(button('Add a minute').getAttribute('aria-busy')).toBe('true')
  await press('Add a minute')

  await resume()
  expect(names()).not.toContain('Add a minute')
  expect(focused()).toBe(button('Timer'))

  await press('Timer', 'Add a minute')
  expect(names()).not.toContain('Add a minute')
  expect(site.received).toEqual(['extend-timebox', 'extend-timebox'])
})

it('leaves the focus where it is after a late answer', async () => {
  const { site } = await openBoard('mo', discussingTea())
  const resume = site.hold('commands')
  await press('Timer', 'Skip topic')
  await click(field(/^Add a note to/))

  await resume()

  expect(text('.stage-note')).toMatch(/^Discussing now\s*Naps/)
  expect(focused()).toBe(field(/^Add a note to/))
})

it('ignores a press on Skip that was meant for the topic before', async () => {
  const three = act(withTopics(), by('bo'), { type: 'propose', title: 'Cups', details: '' })
  const { site } = await openBoard('mo', discussingTea(three))
  await press('Timer')

  await site.moderate({ type: 'next-topic', topicId: 'naps' })
  await click(button('Skip topic'))
  expect(site.received).toEqual([])

  await press('Skip topic')
  expect(site.received).toEqual(['next-topic'])
})

it('lets one leave a confirmation while it waits, and closes it with the answer', async () => {
  const { site } = await openBoard('mo', discussingTea())
  const resume = site.hold('commands')
  await press('Phase of the board', 'Closing round…', 'Start closing round')
  expect(button('Start closing round').getAttribute('aria-busy')).toBe('true')
  await pressKey('Escape')
  await press('Phase of the board', 'Closing round…', 'Start closing round')

  await resume()

  expect(dialog()).toBeNull()
  expect(names()).toContainEqual(expect.stringMatching(/^Undo/))
  expect(site.received).toEqual(['set-phase'])
})
