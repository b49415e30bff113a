import { expect, type Locator, type Page } from '@playwright/test'
import { bottomBar, openMenu } from '#tests/e2e/support/board-page'
import { button, phone } from '#tests/e2e/support/screen'
import type { ApiBoard, ApiGuest } from '#tests/support/board/api-board'
import { roomNames, roomTopics } from '#tests/support/board/full-room'
import { axeFindings, shownLinesOf, sidewaysFindings } from '#tests/support/browser/looks'
import { test as base, laptop, open, openAs } from './boards.ts'

// One table of 17 people with 20 topics: what must be in sight, and what must not move.

const longest = roomTopics.reduce((a, b) => (b.length > a.length ? b : a))

/** A board in the voting phase. `discuss` starts the topic with the longest title, with six hands up. */
type Room = ApiBoard & { discuss(): Promise<{ topicId: string; timeboxId: string }> }

const test = base.extend<{ room: Room }>({
  room: async ({ aBoard, aClient }, use) => {
    const board = await aBoard('Distributed Systems Coffee Chat in a full room')
    const guests: ApiGuest[] = []
    for (const name of roomNames.slice(0, 15)) guests.push(await board.join(await aClient(), name))

    const topicIds: string[] = []
    for (const [at, title] of roomTopics.entries()) {
      const details = at % 3 === 0 ? 'We tried it twice. The second time it took down billing for an hour.' : ''
      topicIds.push(await (guests[at % guests.length] as ApiGuest).send({ type: 'propose', title, details }))
    }

    await board.moderate({ type: 'change-settings', settings: { romanVoteSeconds: 0 } })
    await board.setPhase('voting')
    await Promise.all(
      guests.map(async ({ send }, at) => {
        for (const topic of [at % 2, 2 + (at % 3), 5 + (at % 7)]) await send({ type: 'vote', topicId: topicIds[topic] })
      }),
    )

    async function discuss() {
      const topicId = topicIds[roomTopics.indexOf(longest)] ?? ''
      await board.setPhase('discussing')
      const timeboxId = await board.moderate({ type: 'start-topic', topicId })
      for (const guest of guests.slice(0, 6)) await guest.send({ type: 'raise-hand', topicId, participantId: guest.id })
      return { topicId, timeboxId }
    }
    await use({ ...board, discuss })
  },
})

/** Expects each part to be wholly on the screen, and not behind the header or the bottom bar. */
async function expectInSight(...parts: Locator[]): Promise<void> {
  for (const part of parts) {
    await expect(part).toBeInViewport({ ratio: 0.99 })
    const onTop = (element: Element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint((left + right) / 2, y)))
    }
    await expect.poll(() => part.evaluate(onTop), { message: String(part) }).toBe(true)
  }
}

const hiddenPixels = (one: Element) => one.scrollHeight - one.clientHeight + one.scrollWidth - one.clientWidth

type Spot = { key: string; left: number; right: number; top: number; bottom: number }

/** The buttons of the bottom bar, without its message: what each does, and where it is. */
async function barOf(page: Page): Promise<Spot[]> {
  // A pressed button is a pixel lower, and stays pressed for a moment after a tap.
  await expect(bottomBar(page).locator('.button:active')).toHaveCount(0)
  return bottomBar(page)
    .locator('.button:visible:not(.bar-middle *)')
    .evaluateAll((all) =>
      all.map((one) => {
        const { left, right, top, bottom } = one.getBoundingClientRect()
        const { round } = Math
        return {
          key: one.dataset.key ?? one.textContent,
          left: round(left),
          right: round(right),
          top: round(top),
          bottom: round(bottom),
        }
      }),
    )
}

/** Expects that no button has taken the place of another one, and that none has moved. */
function expectNoSwap(before: Spot[], after: Spot[]): void {
  const overlap = (a: Spot, b: Spot) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
  expect(Math.min(before.length, after.length)).toBeGreaterThan(0)
  for (const now of after)
    expect(before.filter((was) => was.key === now.key || overlap(was, now))).toEqual(
      before.some(({ key }) => key === now.key) ? [now] : [],
    )
}

/** A moderator calls a speaker, sees the thumb vote and starts the next topic, without scrolling or a moving button. */
async function runTopic(page: Page, room: Room, timeboxId: string, handsInSight: number): Promise<void> {
  const main = [button(page, /^Next speaker/), button(page, 'Timer'), button(page, 'Next topic')]
  await expectInSight(page.locator('#stage'), page.locator('.board-cup'), button(page, 'Pause'), ...main)
  await expectInSight(page.locator('.next-speakers', { hasText: /Ana Peñafiel.* and 5 more/ }))
  await button(page, 'Raised hands').click()
  await expect(page.locator('.hands > li')).toHaveCount(6)
  await expectInSight(...(await page.locator('.hands > li').all()).slice(0, handsInSight))
  await page.keyboard.press('Escape')
  await expect(page.locator('.button-primary:visible')).toHaveCount(1)
  const running = await barOf(page)
  await button(page, /^Next speaker/).click()
  await expect(page.locator('.speaker')).toContainText('Ana Peñafiel is speaking')

  await room.moderate({ type: 'end-timebox', timeboxId })
  await expectInSight(button(page, 'Add 3 min'), button(page, 'Thumb up: more time: 0'), ...main)
  await expectInSight(page.getByText(/0 of \d+ voted/))
  // More time takes the place of Pause and +1 min, and ignores presses at first.
  const besidePause = (spots: Spot[]) => spots.filter(({ key }) => !['start-or-pause', 'more-time'].includes(key))
  expectNoSwap(besidePause(running), besidePause(await barOf(page)))
  expect(await axeFindings(page)).toEqual([])

  await button(page, 'Next topic').click()
  await expect(page.locator('#stage')).not.toHaveText(longest)
  await expectInSight(page.locator('#stage'), button(page, 'Pause'), ...main.slice(1))
  await expect(page.locator('.speaker-button')).toBeHidden()
  expectNoSwap(running, await barOf(page))
  expect(await page.evaluate(() => scrollY)).toBe(0)
}

test('a moderator on a laptop has the queue and the running topic in sight', async ({ page, room }) => {
  await page.setViewportSize(laptop)
  const { timeboxId } = await room.discuss()
  await openAs('moderator', page, room)

  await test.step('the queue shows six readable titles', async () => {
    const titles = (await page.locator('[data-home~="list-open"] .topic-title').all()).slice(0, 6)
    expect(titles).toHaveLength(6)
    await expectInSight(...titles)
    // The font is a pixel taller than its line.
    for (const title of titles) expect(await title.evaluate(hiddenPixels)).toBeLessThanOrEqual(1)
    await page.emulateMedia({ colorScheme: 'dark' })
    expect(await axeFindings(page)).toEqual([])
    await page.emulateMedia({ colorScheme: 'light' })
  })

  await test.step('no button takes the place of another', () => runTopic(page, room, timeboxId, 6))
})

test.describe('a moderator on a phone', () => {
  test.use({ viewport: phone, hasTouch: true })

  test('sees the first topic during the vote, and then runs a topic without scrolling', async ({ page, room }) => {
    await test.step('the vote’s other tools are in a menu', async () => {
      // The board's one message offers Undo for half a minute first.
      await page.route('**/api/time', (route) => route.fulfill({ json: { now: Date.now() + 31_000 } }))
      await openAs('moderator', page, room)
      await expect(button(page, /^Undo/)).toBeHidden()
      await expectInSight(page.locator('.topic').first(), button(page, 'Split into tables…'))
      await expect(button(page, 'Settings…')).toBeHidden()
      await page.keyboard.press('s')
      await expect(page.getByLabel('Votes per person')).toBeVisible()
      await page.keyboard.press('Escape')
      await openMenu(page)
      await expectInSight(button(page, 'Set a timer…'), button(page, 'Settings…'))
      expect(await axeFindings(page)).toEqual([])
    })

    await test.step('no button takes the place of another', async () => {
      await page.unroute('**/api/time')
      const { timeboxId } = await room.discuss()
      await open(page, room.url)
      await runTopic(page, room, timeboxId, 3)
    })
  })

  test('has at most two lines in the header, and words on the timer’s buttons', async ({ page, room }) => {
    const header = page.locator('.board-name')
    async function expectTwoLinesWith(words: string): Promise<void> {
      await expectInSight(header.getByText(words))
      expect.soft(await shownLinesOf(header), words).toBe(2)
    }

    const { timeboxId } = await room.discuss()
    await openAs('moderator', page, room)
    await expectTwoLinesWith('You started')
    for (const name of ['Pause', 'Timer']) expect.soft(await shownLinesOf(button(page, name)), name).toBe(1)
    await button(page, 'Pause').tap()
    await expectTwoLinesWith('You paused')
    expect.soft(await shownLinesOf(button(page, 'Resume'))).toBe(1)

    await room.moderate({ type: 'resume-timebox', timeboxId })
    await room.moderate({ type: 'end-timebox', timeboxId })
    await expectTwoLinesWith('Distributed Systems')
    await page.locator('.topic').last().scrollIntoViewIfNeeded()
    await expectTwoLinesWith(longest)

    await page.context().setOffline(true)
    await button(page, 'Add 3 min').tap()
    await expectTwoLinesWith('Offline: 1 change waiting')
  })
})

test('large text cuts nothing off the header’s second line', async ({ page, room }) => {
  const isCut = (one: Element) => one.scrollHeight > one.clientHeight + 2 || one.scrollWidth > one.clientWidth
  await page.setViewportSize({ ...phone, width: 320 })
  const session = await page.context().newCDPSession(page)
  await session.send('Page.enable')
  await session.send('Page.setFontSizes', { fontSizes: { standard: 32 } })
  await room.discuss()

  await openAs('guest', page, room)
  expect.soft(await page.locator('.board-subtitle').evaluate(isCut)).toBe(false)

  await openAs('moderator', page, room)
  await room.moderate({ type: 'renew-code' })
  expect(await page.locator('.board-name').getByText('You changed the board code').evaluate(isCut)).toBe(false)
})

for (const [who, viewports] of [
  ['guest', [phone, { width: 1280, height: 720 }]],
  ['moderator', [phone]],
] as const)
  test(`at 200% text, nothing covers a ${who}’s board`, async ({ page, room }) => {
    /** Runs `check` at each size, where nothing may be pinned over the page. */
    async function expectNothingInTheWay(check?: () => Promise<void>): Promise<void> {
      for (const viewport of viewports) {
        await page.setViewportSize(viewport)
        await check?.()
        expect(await sidewaysFindings(page)).toEqual([])
        const pinned = (all: Element[]) =>
          all.filter((one) => /fixed|sticky/.test(getComputedStyle(one).position)).map(({ className }) => className)
        // A laptop has room for the bar.
        const allowed = viewport === phone ? [] : [expect.stringContaining('board-bar')]
        expect(await page.locator('.board :visible').evaluateAll(pinned)).toEqual(allowed)
      }
    }

    await page.setViewportSize(phone)
    const session = await page.context().newCDPSession(page)
    await session.send('Page.enable')
    await session.send('Page.setFontSizes', { fontSizes: { standard: 32 } })
    await openAs(who, page, room)
    await expect(page.locator('html')).toHaveCSS('font-size', '32px')
    await expectNothingInTheWay(async () => {
      for (const name of ['Menu', 'More for Retry storms']) {
        await button(page, name).click()
        await expect(page.getByRole('dialog')).toBeInViewport({ ratio: 0.99 })
        await page.keyboard.press('Escape')
      }
    })

    const { timeboxId } = await room.discuss()
    const isHandInSheet = who === 'moderator'
    if (isHandInSheet) await button(page, 'Raised hands').click()
    await button(page, 'Raise hand').click()
    if (isHandInSheet) await page.keyboard.press('Escape')
    await expect(page.locator('.turn')).toHaveText('6 people ahead of you')
    await room.moderate({ type: 'end-timebox', timeboxId })
    await expectNothingInTheWay(async () => {
      if (!isHandInSheet) await button(page, 'Lower hand').click({ trial: true })
      await page.locator('.thumbs').getByRole('button', { name: 'Thumb up: more time' }).click({ trial: true })
      await expect(page.locator('.thumb-bar')).toBeHidden()
    })
    await page.locator('.thumbs').getByRole('button', { name: 'Thumb up: more time' }).click()
    await expect(page.locator('.thumbs').getByText(/1 of \d+ voted/)).toBeVisible()

    await room.setPhase('closed')
    await page.getByText('All topics and notes').click()
    await expectNothingInTheWay()
  })

test.describe('a participant on a phone', () => {
  test.use({ viewport: phone, hasTouch: true })

  test('votes in compact rows, and finds their votes and their topic', async ({ page, room }) => {
    await (await room.join(page.request, 'Gus')).send({ type: 'propose', title: 'A topic of my own' })
    await open(page, room.url)
    await expectInSight(page.getByText('Pick your 3 favorites'))
    const rows = page.locator('.topic')
    await expect(rows).toHaveCount(21)
    expect((await page.locator('.topics').boundingBox())?.height).toBeLessThan(21 * 110)
    const [title, vote] = await Promise.all(
      [rows.locator('h3'), rows.locator('.vote')].map((all) => all.first().boundingBox()),
    )
    expect(vote?.x).toBeGreaterThanOrEqual(Number(title?.x) + Number(title?.width))
    expect(vote?.height).toBeGreaterThanOrEqual(44)

    const chosen = ['Retry storms', 'Schema changes with zero downtime']
    // Both scroll to the same spot, where two quick taps would be a double tap.
    for (const topic of chosen) await button(page, `Vote for ${topic}`).click()
    const filter = page.getByLabel('Topics to show')
    await filter.selectOption('My votes')
    await expect(rows.locator('h3')).toHaveText(chosen)
    await button(page, 'Voted. Take back your vote for Retry storms').tap()
    await expect(bottomBar(page).getByText('2 votes left')).toBeVisible()
    await expect(rows.locator('h3')).toHaveText(chosen)
    await filter.selectOption('My topics')
    await expect(rows.locator('h3')).toHaveText(['A topic of my own'])
    await filter.selectOption('All 21')
    await expect(rows).toHaveCount(21)
    expect(await axeFindings(page)).toEqual([])
    await page.setViewportSize({ width: 320, height: 568 })
    expect(await sidewaysFindings(page)).toEqual([])
  })

  test('sees their turn, and gets no new button under their thumb', async ({ page, room }) => {
    const { id: participantId } = await room.join(page.request, 'Gus')
    const { topicId, timeboxId } = await room.discuss()
    await open(page, room.url)
    await expectInSight(button(page, 'Raise hand'))
    const calm = await barOf(page)
    await button(page, 'Raise hand').tap()
    await expectInSight(page.locator('.turn', { hasText: '6 people ahead of you' }))
    await expect(button(page, 'Lower hand')).toHaveAttribute('aria-busy', 'false')
    await room.moderate({ type: 'call-on', topicId, participantId })
    const turn = page.locator('.turn', { hasText: 'Your turn to speak' })
    await expectInSight(turn)
    expectNoSwap(calm, await barOf(page))
    const speaking = await barOf(page)

    await expect(page.locator('.header-topic')).toBeHidden()
    await page.locator('.topic').last().scrollIntoViewIfNeeded()
    await expectInSight(page.locator('.board-header .time-left'))
    await expect(page.locator('.header-topic')).toHaveText(longest)
    // How the thumbs take a tap in the frame in which they appear.
    const atFirst = page.waitForFunction(() => {
      const thumb = document.querySelector('.thumb-bar .thumb')
      return thumb && getComputedStyle(thumb).pointerEvents
    })
    await room.moderate({ type: 'end-timebox', timeboxId })
    expect.soft(await (await atFirst).jsonValue()).toBe('none')
    const thumbs = page.locator('.thumb-bar')
    await expectInSight(
      thumbs.getByRole('button', { name: 'Thumb down: move on' }),
      thumbs.getByText('3 more minutes?'),
    )
    expectNoSwap(speaking, await barOf(page))
    await page.emulateMedia({ colorScheme: 'dark' })
    expect(await axeFindings(page)).toEqual([])
  })

  test('starts a note from the bar, and keeps a timer in sight', async ({ page, room }) => {
    await room.discuss()
    await openAs('guest', page, room)
    expect((await page.locator('.board-header').boundingBox())?.height).toBeLessThanOrEqual(64)
    await button(page, 'Add a note').tap()
    await expect(page.getByLabel(`Add a note to ${longest}`)).toBeFocused()
    await page.keyboard.type('Test the way back, too')
    await expectInSight(page.getByLabel(`Add a note to ${longest}`), page.locator('.board-header .time-left'))
    await page.getByLabel('Kind of note').selectOption('action')
    await button(page, 'Add').tap()
    await expect(page.locator('.line:not(.pending)')).toContainText(/Action\s*Test the way back, too/)
    await expect(page.getByLabel(/^Add a note to/)).toBeFocused()
    await page.keyboard.type('And')
    await expect(page.getByLabel('Kind of note')).toHaveValue('note')
    await expect(button(page, 'Add a note')).toBeVisible()
    await page.setViewportSize({ width: 320, height: 568 })
    expect(await sidewaysFindings(page)).toEqual([])
  })
})
