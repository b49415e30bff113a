import { createElement } from 'react'
import { expect, it } from 'vitest'
import { PracticeBoard } from '#components/board/practice-board.tsx'
import { PracticeNotesOnceClosed } from '#components/notes/practice-notes-once-closed.tsx'
import { noon, settings } from '#tests/unit/board/boards'
import { event } from '#tests/unit/components/board/support/board-event'
import { takeawayLabel } from '#tests/unit/components/board/support/open-board'
import {
  click,
  descriptionOf,
  field,
  find,
  load,
  press,
  pressKey,
  startBrowser,
  text,
  texts,
} from '#tests/unit/components/board/support/page'
import { wait } from '#tests/unit/components/board/support/pass'

// The board loads this on demand, which fake timers can't wait for.
await import('#components/notes/practice-notes.tsx')

function practice(): Promise<void> {
  const { timeZone, offsets, logoUrl } = event
  const props = { name: 'Mo', organizer: true, settings, now: noon, timeZone, offsets, logoUrl }

  startBrowser()
  return load(createElement(PracticeBoard, { ...props, notes: createElement(PracticeNotesOnceClosed) }))
}

it('never says that its notes are public', async () => {
  await practice()

  await press('Phase of the board', 'Closing round…', 'Start closing round')

  expect(descriptionOf(field(takeawayLabel))).toMatch(/^Practice notes aren’t saved/)
  expect(text()).not.toMatch(/on the web|On a real board, we’d draft/)
})

it('leads an organizer to a new event', async () => {
  await practice()

  await press('Phase of the board', 'Closing round…', 'Start closing round')

  expect(find('a', 'Create an event').getAttribute('href')).toBe('/organize/events/new')
})

/** The simulated people act at random times. */
async function waitUntil(isThere: () => boolean): Promise<void> {
  for (let seconds = 0; seconds < 45 && !isThere(); seconds++) await wait(1_000)
}

it('can be split, and its people run their tables', async () => {
  await practice()
  await press('Menu', 'Tables…', 'Split into 2 tables')
  await pressKey('Escape')
  await waitUntil(() => texts('.topic').length > 2)

  await press('Phase of the board', 'Discussing')
  await click(find('.table-pill'))
  await waitUntil(() => texts('.table-button .table-time').length > 0)

  expect(texts('.table-button')).toEqual([expect.stringContaining('Between topics'), expect.stringMatching(/\d:\d\d/)])
})
