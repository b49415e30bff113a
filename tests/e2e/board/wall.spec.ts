import { expect, type Page } from '@playwright/test'
import type { Board, ThumbValue } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { anHour, type Given, openWall } from '#tests/e2e/support/wall-stream'
import { roomTopics } from '#tests/support/board/full-room'
import { longestTitles, someTitles, wallBoards } from '#tests/support/board/wall-boards'
import { axeFindings } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'
import { aBoard } from '#tests/unit/board/boards'

test('the timer takes at least a quarter of the height of any screen', async ({ page }) => {
  const running = anHour(Date.now()).find(({ current }) => current !== null)
  await openWall(page, running && { ...running, version: 0 })
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1024, height: 768 },
    { width: 1280, height: 600 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size)
    const drawn = await page.locator('.wall-cup > svg').boundingBox()
    expect(Math.min(drawn?.width ?? 0, drawn?.height ?? 0), JSON.stringify(size)).toBeGreaterThanOrEqual(
      size.height / 4,
    )
  }
})

const screens = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
]

const longestTableName = 'Window Seats Near Meeting Room'

/** Boards in every state that the wall has, with usual texts and with the longest. */
function everyState(room: ReturnType<typeof wallBoards>): Record<string, Board> {
  const longest = Array.from({ length: 21 }, (_, at) => longestTitles[(at + 1) % 3] ?? '')
  const [usual, long] = [room.collecting(), room.collecting(longest, { votesHidden: false })]
  const talking = room.raised(room.discussing(room.voting(usual)), 2)
  const talkingLong = room.raised(room.discussing(room.voting(long)), 12)
  const many: ThumbValue[] = [...Array(8).fill('up'), 'sideways', 'down', 'down']
  const longNote = 'Write down why, not only what, and read it again in a year. '.repeat(9).slice(0, 500).trim()
  const tables = (board: Board, count: number) => {
    // Table 1 talks, 2 votes, 3 has a result, 4 needs a decision, and of five or more the last is idle.
    const running = room.discussing(room.split(board, count), count < 5 ? count : count - 1)
    const voting = room.thumbs(room.raised(running, 4), ['up'], 2)
    if (count < 3) return voting
    const decided = room.counted(room.thumbs(voting, Array(Math.floor(17 / count)).fill('up'), 3), 3)
    return count < 5 ? decided : room.counted(room.thumbs(decided, [], 4), 4)
  }
  const named = (board: Board) => ({ ...board, tableNames: Array(board.tableCount).fill(longestTableName) })
  const finish = (board: Board) => room.moderate(board, { type: 'finish-topic' })
  const pile = (board: Board) =>
    Array.from({ length: 8 }).reduce<Board>(
      (next, _, at) =>
        room.moderate(next, { type: 'finish-topic' }, { type: 'start-topic', topicId: `topic-${at + 1}` }),
      board,
    )
  return {
    empty: room.collecting([]),
    '3 topics': room.collecting(someTitles(3)),
    '20 topics': room.voting(usual),
    '100 topics': room.voting(room.split(room.collecting(someTitles(100)), 3)),
    'longest topics': room.voting(long),
    'between topics': room.moderate(room.voting(usual), { type: 'set-phase', phase: 'discussing' }),
    discussing: room.noted(talking, ['Rehearse it on a Tuesday morning', 'Tell support first']),
    'longest discussion': room.noted(talkingLong, [longNote, longNote]),
    'only topic': room.discussing(room.collecting(longestTitles.slice(0, 1))),
    'last topic': room.noted(pile(room.discussing(room.collecting(longest.slice(0, 9)))), Array(7).fill(longNote)),
    'just discussed': finish(talking),
    'just discussed, longest topics': finish(pile(talkingLong)),
    'longest answer': room.noted(finish(talkingLong), [longNote]),
    pile: pile(talking),
    'longest pile': room.noted(pile(talkingLong), Array(7).fill(longNote)),
    'real thumbs': room.thumbs(room.discussing(room.collecting(roomTopics, { realThumbs: true })), []),
    'thumb vote': room.thumbs(talking, many),
    'no time limit': room.thumbs(room.discussing(room.collecting(longestTitles.slice(1), { romanVoteSeconds: 0 })), [
      'up',
    ]),
    result: room.counted(room.thumbs(talking, many)),
    'too few': room.counted(room.thumbs(talkingLong, ['up'])),
    closed: room.closed(tables(usual, 12)),
    'closed, nothing discussed': room.closed(usual),
    'closed, longest topics': room.closed(pile(talkingLong)),
    takeaways: room.closed(room.noted(talking, ['Rehearse it', 'Tell support first']), roomTopics.slice(3)),
    'report-out': room.closed(room.noted(named(tables(usual, 3)), ['Rehearse it', 'It does not', longNote]), [
      'Ask early',
    ]),
    ...Object.fromEntries([2, 3, 5, 12].map((count) => [`${count} tables`, tables(usual, count)])),
    ...Object.fromEntries([3, 12].map((count) => [`${count} tables, longest topics`, named(tables(long, count))])),
  }
}

/** The states that only have longer or more texts than another one. They tell axe nothing new. */
const repeatsMarkup = /longest (topics|discussion|pile)|^(100 topics|only topic|last topic|(2|3|12) tables)$/

/** Sends the wall a board, and waits until it shows it. */
async function show(page: Page, board: Board): Promise<void> {
  const before = await page.locator('.wall > :last-child').innerHTML()
  await page.evaluate(
    (seen) => (globalThis as unknown as Given).stream('snapshot', { kind: 'public', view: seen }),
    viewBoard(board, 'public'),
  )
  await page.waitForFunction((html) => document.querySelector('.wall > :last-child')?.innerHTML !== html, before)
}

/** Runs in the page. The texts and pictures that are cut off, or that overlap. Pages that wait for their turn are left out. */
async function misfits(): Promise<string[]> {
  for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame)
  const wall = document.querySelector('.wall') as Element
  const parts = [...wall.querySelectorAll('svg')].map((svg) => ({
    element: svg as Element,
    name: svg.ariaLabel ?? 'picture',
    box: svg.getBoundingClientRect(),
  }))
  const walker = document.createTreeWalker(wall, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const element = node.parentElement as Element
    if (element.closest('svg') || !node.textContent?.trim()) continue
    // A takeaway is cut after a few lines on purpose, so its box counts instead of its text.
    if (element.matches('.wall-answer')) {
      parts.push({ element, name: 'takeaway', box: element.getBoundingClientRect() })
      continue
    }
    const range = new Range()
    range.selectNode(node)
    // A font's box is higher than its letters.
    for (const { x, y, width, height } of range.getClientRects())
      parts.push({
        element,
        name: node.textContent.slice(0, 30),
        box: new DOMRect(x, y + height / 5, width, height * 0.6),
      })
  }
  const meet = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
  const inside = (a: DOMRect, b: DOMRect) =>
    a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1
  const shown = parts.filter(({ element, box }) => {
    const frame = element.closest('.wall-window')?.getBoundingClientRect()
    return !frame || (box.left < frame.right - 1 && box.right > frame.left + 1)
  })
  const screen = new DOMRect(0, 0, innerWidth, innerHeight)
  const { scrollWidth, scrollHeight } = document.documentElement
  return [
    ...(scrollWidth > innerWidth || scrollHeight > innerHeight ? ['scrolls'] : []),
    ...shown.flatMap(({ element, name, box }, at) => {
      const frame = element
        .closest('.wall-window, .wall-tile, .wall-thumbs li, .wall-side, .wall-vote-place')
        ?.getBoundingClientRect()
      const covered = shown.slice(0, at).find((other) => meet(box, other.box))
      if (covered) return `“${name}” overlaps “${covered.name}”`
      return inside(box, screen) && inside(box, frame ?? screen) ? [] : `“${name}” is cut off`
    }),
  ]
}

test('an online event’s wall fits a shared screen, in every state', async ({ page }) => {
  const now = Date.now()
  await page.clock.setFixedTime(now)
  await page.setViewportSize({ width: 1280, height: 720 })
  await openWall(page, viewBoard(aBoard({ topicsHidden: true }), 'public'), 'online')
  await expect(page.getByText('Join at')).toBeVisible()
  for (const [name, board] of Object.entries(everyState(wallBoards(now)))) {
    await show(page, board)
    if (name.includes('tables')) await expect(page.locator('.wall-tile')).toHaveCount(board.tableCount)
    expect.soft(await page.evaluate(misfits), name).toEqual([])
    await expect(page.locator('.wall')).not.toContainText('phone')
  }
})

test('the keys show one topic at a time for its pitch, and one table at a time for the report-out', async ({
  page,
}) => {
  const room = wallBoards(Date.now())
  const details = `**Four** seconds apart. ${'And then there was an audit. '.repeat(67)}`.trim()
  const proposed = room.moderate(
    room.collecting(['Rude', 'Queues', 'Caches']),
    { type: 'hide', what: 'topic', targetId: 'topic-0' },
    { type: 'propose', title: longestTitles[0] ?? '', details },
  )
  const press = async (key: string, heading: string) => {
    await page.keyboard.press(key)
    await expect(page.locator('.wall-pages-head h2')).toHaveText(heading)
    expect(await page.evaluate(misfits), heading).toEqual([])
  }
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openWall(page, viewBoard(proposed, 'public'))
  await expect(page.getByText('One topic at a time')).toBeVisible()
  await press('ArrowRight', 'Topic 1 of 3')
  await expect(page.locator('.sticky-note')).toHaveText('Queues')
  await press('PageDown', 'Topic 2 of 3')
  await press('ArrowRight', 'Topic 3 of 3')
  await expect(page.locator('.sticky-note strong')).toHaveText('Four')
  await press('ArrowRight', 'Topic 3 of 3')
  await expect(page.locator('.wall-page-number')).toContainText('Page 2')
  expect(await axeFindings(page)).toEqual([])
  await press('Escape', 'What should we talk about?')
  await press('ArrowRight', 'Topic 1 of 3')

  await test.step('it stays on the topic that replaced a hidden one', async () => {
    const heading = page.locator('.wall-pages-head h2')
    await press('ArrowRight', 'Topic 2 of 3')
    await show(page, room.moderate(proposed, { type: 'hide', what: 'topic', targetId: 'topic-2' }))
    await expect(heading).toHaveText('Topic 2 of 2')
    await show(page, proposed)
    await expect(heading).toHaveText('Topic 3 of 3')
  })

  await show(page, room.voting(room.collecting(['Queues', 'Caches'])))
  await expect(page.getByText('Time to vote.')).toBeVisible()

  const talking = room.noted(room.discussing(room.split(room.collecting(['One', 'Two']), 2), 2), ['Rehearse it'])
  await show(page, { ...room.closed(talking, ['Ask early']), tableNames: ['', longestTableName] })
  await press('ArrowRight', 'Table 1')
  await expect(page.getByRole('listitem')).toHaveText([/One\s*Rehearse it/])
  await press('ArrowRight', `Table 2: ${longestTableName}`)
  await expect(page.getByRole('listitem')).toHaveText(['Two'])
  await press('PageUp', 'Table 1')
  await press('ArrowLeft', 'Thank you for coming.')
})

test('a full room fits every screen, in every state', async ({ page }) => {
  const now = Date.now()
  const states = everyState(wallBoards(now))
  // Countdowns stand still.
  await page.clock.setFixedTime(now)
  await openWall(page, viewBoard(aBoard({ topicsHidden: true }), 'public'))
  await expect(page.getByText('You’ll see each other’s topics')).toBeVisible()
  for (const [at, [name, board]] of Object.entries(states).entries()) {
    await show(page, board)
    if (name.includes('tables')) await expect(page.locator('.wall-tile')).toHaveCount(board.tableCount)
    await page.emulateMedia({ colorScheme: at % 2 ? 'dark' : 'light' })
    // Each state starts at the size at which the last one ended.
    for (const size of at % 2 ? screens.toReversed() : screens) {
      await page.setViewportSize(size)
      expect.soft(await page.evaluate(misfits), `${name} at ${size.width} px`).toEqual([])
      if (name === '20 topics' && size.width > size.height)
        await expect.soft(page.locator('.wall-page-number')).toBeEmpty()
    }
    if (!repeatsMarkup.test(name)) expect.soft(await axeFindings(page), name).toEqual([])
  }
})

test('each of 100 topics gets its turn, also with reduced motion', async ({ page }) => {
  const titles = someTitles(100)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.clock.install()
  await openWall(page, viewBoard(wallBoards(Date.now()).collecting(titles), 'public'))
  const number = page.locator('.wall-page-number')
  await expect(number).toContainText('Page')
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5_000))
  const [first = 0, pages = 0] = (await number.textContent())?.match(/\d+/g)?.map(Number) ?? []
  const seen: string[] = []
  for (let turn = 0; turn < pages; turn++) {
    const inSight = await page.locator('.wall-window').evaluate((frame) => {
      const { left, right } = frame.getBoundingClientRect()
      const shows = (box: DOMRect) => box.left >= left && box.right <= right
      return [...frame.querySelectorAll('li')]
        .filter((note) => shows(note.getBoundingClientRect()))
        .map((note) => note.textContent)
    })
    seen.push(...inSight)
    await page.clock.fastForward(12_000)
    await expect(number).toHaveText(`Page ${((first + turn) % pages) + 1} of ${pages}`)
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
  }
  expect(seen.toSorted()).toEqual(titles.toSorted())

  await test.step('a key holds the pages, and Escape lets them turn again', async () => {
    await page.keyboard.press('ArrowLeft')
    await expect(page.getByText('Resume')).toBeVisible()
    const held = (await number.textContent()) ?? ''
    await page.clock.fastForward(12_000)
    await page.keyboard.press('Escape')
    await expect(page.getByText('Resume')).toBeHidden()
    await expect(number).toHaveText(held)
    await page.clock.fastForward(12_000)
    await expect(number).not.toHaveText(held)
  })
})

test('a real wall follows a split, and shows private takeaways only to a moderator', async ({ page, browser }) => {
  const { id, slug } = await aMeeting('Two tables', { mode: 'hybrid', place: 'Back room' })
  const address = `/events/${slug}/board/screen`
  await signInAs(page, 'organizer')
  const moderate = async (command: object): Promise<string> => {
    const data = { id: newId(), ...command }
    expect((await page.request.post(`/api/boards/${id}/commands`, { data })).ok()).toBe(true)
    return data.id
  }
  await moderate({ type: 'change-settings', settings: { notesHidden: true } })
  const topicId = await moderate({ type: 'propose', title: 'Clocks' })
  await moderate({ type: 'set-phase', phase: 'discussing' })
  const wall = await (await browser.newContext()).newPage()
  const scripts: Promise<string>[] = []
  wall.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()))
  const hasTiles = async () => (await Promise.all(scripts)).some((text) => text.includes('wall-tiles'))
  await Promise.all([wall.goto(`${address}?table=3`), page.goto(`${address}?table=2`)])
  await expect(wall.locator('.connection.on')).toBeVisible()
  await expect(wall.locator('.not-started')).toHaveCount(0)
  expect(await wall.evaluate(misfits)).toEqual([])
  expect(await hasTiles()).toBe(false)

  await moderate({ type: 'set-tables', count: 2 })
  const timeboxId = await moderate({ type: 'start-topic', topicId, table: 2 })
  await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Use two clocks' })
  await expect(wall.locator('.wall-tile')).toHaveText([/^Table 1/, /^Table 2.*Clocks/])
  expect(await hasTiles()).toBe(true)
  await expect(page.getByRole('heading', { name: 'Clocks' })).toBeVisible()
  await expect(page.getByRole('img', { name: /^QR code.*\?table=2$/ })).toBeVisible()
  const plain = await (await browser.newContext({ javaScriptEnabled: false })).newPage()
  await plain.goto(address)
  await expect(plain.locator('.wall-tile').getByText('Clocks')).toBeInViewport()
  await moderate({ type: 'finish-topic', timeboxId })
  await expect(page.getByText('Use two clocks')).toBeVisible()

  await moderate({ type: 'set-phase', phase: 'closed' })
  await moderate({ type: 'set-takeaway', text: 'Ask early' })
  await expect(page.getByRole('listitem')).toHaveText(['Ask early', 'Table 2 ClocksUse two clocks'])
  await expect(wall.locator('.wall-closed .sticky-note')).toHaveText([/^ClocksTable 2/])
  await expect(wall.locator('.wall')).not.toContainText(/sign in/i)
  await expect(wall.getByText('Ask early')).toBeHidden()
  expect(await wall.evaluate(misfits)).toEqual([])
  for (const one of [wall, plain]) await one.context().close()
})
