import { expect, type Page } from '@playwright/test'
import { bottomBar } from '#tests/e2e/support/board-page'
import { button, phone } from '#tests/e2e/support/screen'
import { roomTopics } from '#tests/support/board/full-room'
import { laptop, openAs, test } from './boards.ts'

// The board shows few controls, keeps them in place, and loses no press.

const tallPhone = { width: 390, height: 844 }

type Size = typeof phone

/** Measures something at each size of the window. */
async function atEachSize<T>(page: Page, sizes: Size[], measure: (size: Size) => Promise<T>): Promise<T[]> {
  const results: T[] = []
  for (const size of sizes) {
    await page.setViewportSize(size)
    // The scripts move the board's message in the next frame.
    await page.evaluate(() => new Promise(requestAnimationFrame))
    results.push(await measure(size))
  }
  return results
}

/** The names of the controls that a pointer can reach without scrolling. */
function controlsInSight(page: Page): Promise<string[]> {
  return page.locator('a, button, input, select, textarea, summary').evaluateAll((controls) =>
    controls.flatMap((control) => {
      const { x, y, width, height } = control.getBoundingClientRect()
      const isOnTop = control.contains(document.elementFromPoint(x + width / 2, y + height / 2))
      return isOnTop ? [control.ariaLabel ?? control.textContent] : []
    }),
  )
}

for (const { role, onLaptop, onPhone, main } of [
  { role: 'moderator', onLaptop: 28, onPhone: 14, main: 'Next topic' },
  { role: 'guest', onLaptop: 18, onPhone: 11, main: 'Raise hand' },
] as const)
  test(`a ${role} sees at most ${onLaptop} controls on a laptop, and ${onPhone} on a phone`, async ({
    page,
    board,
  }) => {
    async function addNotes(topicId: string): Promise<void> {
      for (const text of ['Green', 'Three minutes', 'No milk'])
        await board.moderate({ type: 'add-line', topicId, kind: 'note', text })
    }

    async function expectFewControls(size: Size): Promise<void> {
      await expect.poll(() => controlsInSight(page)).toContain(main)
      const controls = await controlsInSight(page)
      expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(size === laptop ? onLaptop : onPhone)
    }

    const timeboxId = await board.discuss()
    await addNotes(board.topicId)
    await page.setViewportSize(laptop)
    await openAs(role, page, board)
    for (const part of [page.getByLabel('Add a note to Tea'), page.locator('.board-cup')])
      await expect(part).toBeInViewport({ ratio: 1 })
    await atEachSize(page, [laptop, tallPhone], expectFewControls)

    await board.moderate({ type: 'next-topic', timeboxId, topicId: board.nextId })
    await addNotes(board.nextId)
    await expect(page.locator('.stage-notes .line')).toHaveText([/No milk/, /Three/, /Green/])
    await atEachSize(page, [tallPhone, laptop], async (size) => {
      await expect(page.locator('.takeaway-note')).toBeInViewport({ ratio: 1 })
      await expectFewControls(size)
    })
  })

test('the next step is in sight at any width, and no bar changes its height', async ({ page, board }) => {
  await openAs('moderator', page, board)
  const step = bottomBar(page).locator('.button-primary')

  async function heightsAt(name: string): Promise<number[][]> {
    await expect(step).toHaveText(name)
    return atEachSize(page, [{ width: 1366, height: 650 }, { width: 640, height: 800 }, tallPhone], async () => {
      await expect(step).toBeInViewport({ ratio: 1 })
      return page.locator('.board-header, .board-bar').evaluateAll((all) => all.map((one) => one.clientHeight))
    })
  }

  const atFirst = await heightsAt('Start voting')

  await board.setPhase('voting')
  expect(await heightsAt('Start the discussion')).toEqual(atFirst)

  await board.discuss()
  expect(await heightsAt('Next topic')).toEqual(atFirst)

  await page.keyboard.press('e')
  await expect(page.getByText(/0 of \d voted/)).toBeVisible()
  expect(await heightsAt('Next topic')).toEqual(atFirst)

  await board.setPhase('closed')
  expect(await heightsAt('Review the notes')).toEqual(atFirst)
})

for (const viewport of [laptop, tallPhone])
  test(`at ${viewport.width} px, a Vote button stays in place when voting starts`, async ({ page, board }) => {
    await page.setViewportSize(viewport)
    await openAs('guest', page, board)
    const vote = button(page, 'Vote for Naps')
    const before = await vote.boundingBox()

    await board.setPhase('voting')
    await expect(page.getByText('Pick your 3 favorites')).toBeVisible()
    expect(await vote.boundingBox()).toEqual(before)
  })

test('a press on Vote counts if voting starts before its end, and makes the cards smaller', async ({ page, board }) => {
  const network = await page.context().newCDPSession(page)
  await network.send('Network.enable')
  const messages: string[] = []
  network.on('Network.eventSourceMessageReceived', ({ data }) => messages.push(data))
  await page.clock.install()
  await openAs('guest', page, board)
  for (const title of roomTopics.slice(6, 8)) await board.moderate({ type: 'propose', title })
  await expect(page.locator('.topics-large > .topic')).toHaveCount(8)

  await button(page, 'Vote for Tea').hover()
  // For the page, the press lasts 300 ms, however long the server takes.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5_000)
  await page.mouse.down()
  await board.setPhase('voting')
  await expect.poll(() => messages.join()).toContain('"phase":"voting"')
  await page.clock.runFor(300)
  await page.mouse.up()
  await page.clock.resume()

  await expect.poll(() => board.read(page.request)).toMatchObject({ me: { votes: [board.topicId] } })
  await expect(page.getByText('Pick your 3 favorites')).toBeVisible()
  await expect(page.locator('.topics-medium > .topic')).toHaveCount(8)
  await expect(page.locator('.topics-medium')).toHaveCSS('--detail-lines', '4')
})

/** Where each visible button of the page is. Raise hand goes by its key, since its words change. */
function buttonBoxes(page: Page): Promise<string[]> {
  return page.locator('button:visible').evaluateAll((buttons) =>
    buttons.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect()
      return `${one.dataset.key ?? one.ariaLabel ?? one.textContent}: ${[x, y, width, height].map(Math.round)}`
    }),
  )
}

for (const role of ['moderator', 'guest'] as const)
  test(`no button of a ${role} moves when a hand goes up, on a laptop or a phone`, async ({ page, board }) => {
    const timeboxId = await board.discuss()
    await openAs(role, page, board)
    await expect(button(page, role === 'moderator' ? 'Next topic' : 'Raise hand')).toBeVisible()
    const hand = { topicId: board.topicId, participantId: (await board.read(page.request)).me.id }
    const nextSpeaker = page.getByRole('button', { name: /^Next speaker/ })

    async function expectNoMove(): Promise<void> {
      await expect(page.locator('.next-speakers')).toBeHidden()
      await expect(nextSpeaker).toBeHidden()
      const before = await buttonBoxes(page)

      await board.moderate({ type: 'raise-hand', ...hand })
      await expect(page.locator('.next-speakers')).toBeVisible()
      await expect(nextSpeaker).toHaveCount(role === 'moderator' ? 1 : 0)
      expect(await buttonBoxes(page)).toEqual(expect.arrayContaining(before))
      await board.moderate({ type: 'lower-hand', ...hand })
    }

    await atEachSize(page, [laptop, phone], expectNoMove)
    await board.moderate({ type: 'end-timebox', timeboxId })
    await expect(page.getByText(/0 of \d voted/)).toBeVisible()
    await atEachSize(page, [phone, laptop], expectNoMove)
  })
