import { type APIRequestContext, expect, type Locator, type Page, type Route } from '@playwright/test'
import { newId } from '#lib/ids'
import { expectInSight } from '#tests/e2e/evening/in-sight'
import { untilSaved } from '#tests/e2e/evening/people'
import {
  answerField,
  bottomBar,
  chooseInMenu,
  chooseInMore,
  chooseInTimer,
  choosePhase,
} from '#tests/e2e/support/board-page'
import { test as base } from '#tests/e2e/support/browser'
import { roomTopics } from '#tests/support/board/full-room'
import { joinBoardAs } from '#tests/support/browser/guest'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'
import { signInAs, signInByApi } from '#tests/support/sites/site'

// The board shows few controls, keeps them in place, and loses no press and no text.

type Role = 'moderator' | 'guest' | 'visitor'

/** A board that has collected six topics, of which the first two are “Tea” and “Naps”. */
async function aBoard(request: APIRequestContext, page: Page) {
  await signInByApi(request, 'organizer')
  const { id, slug } = await aMeeting('A calm board', {
    joinUrl: 'https://meet.example.org/call',
    startsAt: new Date(),
    endsAt: new Date(Date.now() + 3_600_000),
  })

  async function post(from: APIRequestContext, path: string, body: object): Promise<string> {
    const data = { id: newId(), ...body }
    await expect(await from.post(`/api/boards/${id}/${path}`, { data })).toBeOK()
    return data.id
  }

  const moderate = (command: object) => post(request, 'commands', command)
  const setPhase = (phase: string) => moderate({ type: 'set-phase', phase })
  const topicId = await moderate({ type: 'propose', title: 'Tea', details: 'Green or black, and for how long?' })
  const nextId = await moderate({ type: 'propose', title: 'Naps' })
  for (const title of roomTopics.slice(0, 4)) await moderate({ type: 'propose', title })
  await moderate({ type: 'change-settings', settings: { romanVoteSeconds: 0 } })

  /** Starts “Tea” with “Naps” up next, and returns the id of its timebox. */
  async function discuss(): Promise<string> {
    await moderate({ type: 'vote', topicId: nextId })
    await setPhase('discussing')
    return moderate({ type: 'start-topic', topicId })
  }

  async function open(role: Role, hash = ''): Promise<void> {
    if (role === 'moderator') await signInAs(page, 'organizer')
    if (role === 'guest') await post(page.request, 'participants', { name: 'Gus' })
    await page.goto(`/events/${slug}/board${hash}`)
    await expect(page.locator('.connection.on')).toBeVisible()
  }

  /** The board as the server has it, for the page's viewer. */
  const saved = async () => (await page.request.get(`/api/boards/${id}`)).json()

  return { id, topicId, nextId, moderate, setPhase, discuss, open, saved }
}

const test = base.extend<{ board: Awaited<ReturnType<typeof aBoard>> }>({
  board: async ({ request, page }, use) => {
    const board = await aBoard(request, page)
    await use(board)
    await postponeMeeting(board.id)
  },
})

const notSaved = (page: Page) => page.getByRole('region', { name: 'Not saved' })

const laptop = { width: 1440, height: 900 }
const phone = { width: 390, height: 844 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const takeawayNote = (page: Page) => page.locator('.takeaway-note')
const topicField = (page: Page) => page.getByLabel('What should we talk about?')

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

/** The types of the commands that the page sends from now on. */
function recordCommands(page: Page): string[] {
  const types: string[] = []
  page.on('request', (request) => {
    if (request.url().endsWith('/commands')) types.push(request.postDataJSON().type)
  })
  return types
}

/** Returns a function that gives all that screen readers were told since. */
async function recordAnnouncements(page: Page): Promise<() => Promise<string>> {
  const texts = await page.locator('.board > [aria-live]').evaluateHandle((region) => {
    const all: string[] = []
    new MutationObserver(() => all.push(region.textContent)).observe(region, { childList: true })
    return all
  })
  return () => texts.evaluate((all) => all.join(' '))
}

for (const { role, viewport, most, main } of [
  { role: 'moderator', viewport: laptop, most: 28, main: 'Next topic' },
  { role: 'moderator', viewport: phone, most: 14, main: 'Next topic' },
  { role: 'guest', viewport: laptop, most: 18, main: 'Raise hand' },
  { role: 'guest', viewport: phone, most: 11, main: 'Raise hand' },
] as const)
  test(`a ${role} sees at most ${most} controls at ${viewport.width} px`, async ({ page, board }) => {
    async function addNotes(topicId: string): Promise<void> {
      for (const text of ['Green', 'Three minutes', 'No milk'])
        await board.moderate({ type: 'add-line', topicId, kind: 'note', text })
    }

    const timeboxId = await board.discuss()
    await addNotes(board.topicId)
    await page.setViewportSize(viewport)
    await board.open(role)
    await expect.poll(() => controlsInSight(page)).toContain(main)

    const controls = await controlsInSight(page)
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(most)

    await board.moderate({ type: 'next-topic', timeboxId, topicId: board.nextId })
    await addNotes(board.nextId)
    await expect(page.locator('.stage-notes .line')).toHaveText([/No milk/, /Three/, /Green/])
    await expect(takeawayNote(page)).toBeInViewport({ ratio: 1 })
    const later = await controlsInSight(page)
    expect(later.length, later.join(' | ')).toBeLessThanOrEqual(most)
  })

for (const viewport of [{ width: 1366, height: 650 }, { width: 640, height: 800 }, phone])
  test(`at ${viewport.width} px, the next step is in sight, and no bar changes its height`, async ({ page, board }) => {
    await page.setViewportSize(viewport)
    await board.open('moderator')
    const step = bottomBar(page).locator('.button-primary')
    const heights = () =>
      page.locator('.board-header, .board-bar').evaluateAll((all) => all.map((one) => one.clientHeight))
    const atFirst = await heights()

    async function expectStep(name: string): Promise<void> {
      await expect(step).toHaveText(name)
      await expect(step).toBeInViewport({ ratio: 1 })
      expect(await heights(), name).toEqual(atFirst)
    }

    for (const name of ['Start voting', 'Start the discussion']) {
      await expectStep(name)
      await step.click()
    }
    await expectStep('Next topic')

    await page.keyboard.press('e')
    await expect(page.getByText(/0 of \d voted/)).toBeVisible()
    await expectStep('Next topic')

    await board.setPhase('closed')
    await expectStep('Review the notes')
  })

for (const viewport of [laptop, phone])
  test(`at ${viewport.width} px, a Vote button stays in place when voting starts`, async ({ page, board }) => {
    await page.setViewportSize(viewport)
    await board.open('guest')
    const vote = button(page, 'Vote for Naps')
    const before = await vote.boundingBox()

    await board.setPhase('voting')
    await expect(page.getByText('Pick your 3 favorites')).toBeVisible()
    expect(await vote.boundingBox()).toEqual(before)
  })

for (const { count, size } of [
  { count: 6, size: 'large' },
  { count: 8, size: 'medium' },
  { count: 13, size: 'rows' },
])
  test(`a press on Vote counts if voting on ${count} topics starts before its end`, async ({ page, board }) => {
    const network = await page.context().newCDPSession(page)
    await network.send('Network.enable')
    const messages: string[] = []
    network.on('Network.eventSourceMessageReceived', ({ data }) => messages.push(data))
    await page.clock.install()
    await board.open('guest')
    for (const title of roomTopics.slice(6, count)) await board.moderate({ type: 'propose', title })
    await expect(page.locator('.topics-large > .topic')).toHaveCount(count)

    await button(page, 'Vote for Tea').hover()
    // For the page, the press lasts 300 ms, however long the server takes.
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5_000)
    await page.mouse.down()
    await board.setPhase('voting')
    await expect.poll(() => messages.join()).toContain('"phase":"voting"')
    await page.clock.runFor(300)
    await page.mouse.up()
    await page.clock.resume()

    await expect.poll(board.saved).toMatchObject({ me: { votes: [board.topicId] } })
    await expect(page.getByText('Pick your 3 favorites')).toBeVisible()
    await expect(page.locator(`.topics-${size} > .topic`)).toHaveCount(count)
    if (size === 'medium') await expect(page.locator('.topics-medium')).toHaveCSS('--detail-lines', '4')
  })

for (const type of ['finish-topic', 'next-topic'])
  test(`a note that is typed during ${type} runs no command, and stays with its topic`, async ({ page, board }) => {
    const timeboxId = await board.discuss()
    await board.open('moderator')
    const commands = recordCommands(page)
    await page.getByLabel('Add a note to Tea').pressSequentially('We ')

    await board.moderate({ type, timeboxId, ...(type === 'next-topic' && { topicId: board.nextId }) })
    await expect(page.locator('#stage')).toHaveText('Naps')
    await page.keyboard.type('agree again\n')

    await expect.poll(board.saved).toMatchObject({ lines: [{ topicId: board.topicId, text: 'We agree again' }] })
    expect(commands).toEqual(['add-line'])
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
  for (const viewport of [laptop, { width: 390, height: 664 }])
    test(`at ${viewport.width} px, no button of a ${role} moves when a hand goes up`, async ({ page, board }) => {
      const timeboxId = await board.discuss()
      await page.setViewportSize(viewport)
      await board.open(role)
      await expect(button(page, role === 'moderator' ? 'Next topic' : 'Raise hand')).toBeVisible()
      await expect.poll(async () => (await board.saved()).me?.id).toBeTruthy()
      const hand = { topicId: board.topicId, participantId: (await board.saved()).me.id }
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

      await expectNoMove()
      await board.moderate({ type: 'end-timebox', timeboxId })
      await expect(page.getByText(/0 of \d voted/)).toBeVisible()
      await expectNoMove()
    })

test('keys run nothing after the topic field has disappeared, until Escape', async ({ page, board }) => {
  await board.open('moderator')
  const commands = recordCommands(page)
  await topicField(page).pressSequentially('On ')

  await board.discuss()
  await expect(button(page, 'Next topic')).toBeEnabled()
  await page.keyboard.type('managing teams')

  await page.keyboard.press('Escape')
  await page.keyboard.press('h')
  await expect.poll(() => commands).toEqual(['raise-hand'])
})

test('one Undo takes back Next topic, or Voting with the end of the topic', async ({ page, board }) => {
  await board.discuss()
  await board.open('moderator')
  await button(page, 'Next topic').click()
  await expect(page.locator('.stage-note')).toContainText(/^Discussing now\s*Naps/)

  await page.getByRole('button', { name: /^Undo: .*Naps/ }).click()
  await expect(page.locator('.stage-note')).toContainText(/^Discussing now\s*Tea/)
  await expect(page.getByRole('region', { name: 'To discuss' }).locator('h3').first()).toHaveText('Naps')
  await expect.poll(board.saved).toMatchObject({ current: { topicId: board.topicId } })

  await choosePhase(page, 'Voting')
  await expect.poll(board.saved).toMatchObject({ phase: 'voting', current: null })
  await page.getByRole('button', { name: /^Undo: You started voting/ }).click()
  await expect(page.locator('.stage-note')).toContainText(/^Discussing now\s*Tea/)
})

test('a discussed topic goes back to the list, gets a new title there, and a skipped one is parked', async ({
  page,
  board,
}) => {
  const { topicId, nextId, moderate } = board
  await moderate({ type: 'next-topic', timeboxId: await board.discuss(), topicId: nextId })
  await moderate({ type: 'add-line', topicId, kind: 'note', text: 'Green wins' })
  await board.open('moderator')
  const queue = page.getByRole('region', { name: 'To discuss' })

  await page.getByText('Discussed · 1').click()
  await chooseInMore(page, 'Tea', 'Back to the list')
  await expect(queue.getByRole('heading', { name: 'Tea', exact: true })).toBeVisible()
  await expect(page.getByText('Discussed · 1')).toBeHidden()

  await chooseInMore(page, 'Tea', 'Edit Tea')
  await page.getByRole('dialog').getByLabel('What should we talk about?').fill('Green tea')
  await page.keyboard.press('Enter')
  await expect(queue.getByRole('heading', { name: 'Green tea' })).toBeVisible()

  await chooseInTimer(page, 'Skip topic')
  await expect(page.getByRole('button', { name: /^Undo: You parked the topic/ })).toBeVisible()
})

/** Holds back the page's commands, as a stalled connection does. Returns a function that lets them through. */
async function stallCommands(page: Page): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  await page.route('**/commands', (route) => promise.then(() => route.continue()))
  return resolve
}

test('a command shows that it waits, and a second press does no harm', async ({ page, board }) => {
  await board.open('moderator')
  const commands = recordCommands(page)

  await test.step('Propose', async () => {
    const resume = await stallCommands(page)
    await topicField(page).fill('Cups')
    for (const _press of [1, 2]) await button(page, 'Propose').click()
    await expect(topicField(page)).not.toHaveAttribute('aria-invalid', 'true')

    resume()
    await expect(button(page, 'Propose')).toHaveAttribute('aria-busy', 'false')
    await button(page, 'Propose').click()
    await expect(topicField(page)).toHaveAccessibleDescription(/Enter a topic first/)
  })

  await test.step('a menu closes once the board shows its command, even if the answer is late', async () => {
    const answer = Promise.withResolvers<void>()
    const holdAnswer = async (route: Route) => {
      const response = await route.fetch()
      await answer.promise
      await route.fulfill({ response })
    }
    await page.route('**/commands', holdAnswer, { times: 1 })
    await page.getByRole('button', { name: /^More.*Cups/ }).click()
    await page.getByRole('dialog').getByRole('button', { name: /^Park/ }).click()

    await expect(page.getByRole('dialog')).toBeHidden()
    answer.resolve()
  })

  await test.step('a menu stays open until the answer, and then takes the same command again', async () => {
    await board.discuss()
    const resume = await stallCommands(page)
    const item = button(page, 'Add a minute')
    await button(page, 'Timer').click()
    await item.click()
    await expect(item).toHaveAttribute('aria-busy', 'true')
    await item.click()

    resume()
    await expect(item).toBeHidden()
    await expect(button(page, 'Timer')).toBeFocused()
    await chooseInTimer(page, 'Add a minute')
    await expect(item).toBeHidden()
  })

  await test.step('a late answer leaves the focus where it is', async () => {
    const resume = await stallCommands(page)
    await button(page, 'Timer').click()
    await button(page, 'Skip topic').click()
    const note = page.getByLabel(/^Add a note to/)
    await note.focus()

    await untilSaved(page, async () => resume())
    await expect(page.locator('.stage-note')).toContainText(/^Discussing now\s*Naps/)
    await expect(note).toBeFocused()
  })

  await test.step('Skip ignores a press that was meant for the topic before', async () => {
    const { current } = await board.saved()
    await button(page, 'Timer').click()
    await expect(button(page, 'Skip topic')).toBeEnabled()
    // The page presses by itself, since a busy machine could miss the second.
    await button(page, 'Skip topic').evaluate((item: HTMLElement) => {
      const observer = new MutationObserver(() => {
        if (!document.querySelector('.next-step[data-just-changed]')) return
        observer.disconnect()
        item.click()
        item.dataset.pressed = ''
      })
      observer.observe(document.body, { attributes: true, subtree: true })
    })
    await board.moderate({ type: 'unpark-topic', topicId: board.topicId })
    await board.moderate({ type: 'next-topic', timeboxId: current.timebox.id, topicId: board.topicId })
    await expect(button(page, 'Skip topic')).toHaveAttribute('data-pressed')
  })

  await test.step('a confirmation can be left while it waits, and closes with the answer', async () => {
    const resume = await stallCommands(page)
    const yes = button(page, 'Start closing round')
    await choosePhase(page, 'Closing round…')
    await yes.click()
    await expect(yes).toHaveAttribute('aria-busy', 'true')
    await page.keyboard.press('Escape')
    await choosePhase(page, 'Closing round…')
    await yes.click()

    resume()
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect(page.getByRole('button', { name: /^Undo/ })).toBeVisible()
  })

  expect(commands).toEqual(['propose', 'park-topic', 'extend-timebox', 'extend-timebox', 'next-topic', 'set-phase'])
})

test('a note that wasn’t sent in a rehearsal leaves its field at Start over', async ({ page, board }) => {
  await postponeMeeting(board.id)
  await board.discuss()
  await board.open('guest')
  const field = page.getByLabel(/^Add a note to/)
  await field.fill('Never sent')

  await board.moderate({ type: 'start-over' })
  await expect(topicField(page)).toBeVisible()
  await board.setPhase('discussing')
  await board.moderate({ type: 'start-topic', topicId: board.nextId })

  await expect(page.locator('.stage-note')).toContainText(/^Discussing now\s*Naps/)
  await expect(field).toHaveValue('')
  await expect(notSaved(page)).toContainText(/Never sent.*before the board started over/)
  await expect(notSaved(page).getByRole('button')).toHaveText(['Copy', 'Discard'])
})

/** Pastes and sends a text that is over the field's limit. */
async function expectKeptWhole(field: Locator, limit: number): Promise<void> {
  const text = 'x'.repeat(limit + 7)
  await field.focus()
  await field.page().keyboard.insertText(text)
  await field.press('Enter')

  const message = field.page().locator('.refusal, .field-error', { hasText: new RegExp(`\\b${limit}\\b`) })
  await expect(message).toBeInViewport()
  await expect(field).toHaveValue(text)
  await field.clear()
}

test('a pasted text that is too long stays whole, and a message names the limit', async ({ page, board }) => {
  await board.open('visitor')
  await expectKeptWhole(page.getByLabel('Your name'), 60)

  await board.open('moderator')
  await expectKeptWhole(topicField(page), 140)

  await board.discuss()
  await expectKeptWhole(page.getByLabel('Add a note to Tea'), 500)

  await chooseInMenu(page, 'Tables…')
  await button(page, 'Split into 2 tables').click()
  await expectKeptWhole(page.getByRole('textbox', { name: 'Table 1' }), 30)
  await page.keyboard.press('Escape')

  await board.setPhase('closed')
  await expectKeptWhole(page.getByLabel('What’s your takeaway?'), 500)
  await button(page, 'Skip').click()
  await expectKeptWhole(answerField(page), 500)
})

for (const phase of ['collecting', 'voting'])
  test(`a visitor’s first topic asks for the name on the way, while ${phase}`, async ({ page, board }) => {
    if (phase === 'voting') await board.setPhase(phase)
    await board.open('visitor', '#propose')
    await expect(topicField(page)).toBeFocused()
    await page.keyboard.type('Biscuits\n')
    await joinBoardAs(page.getByRole('dialog', { name: 'Join to take part' }), 'Vera')

    await expect.poll(board.saved).toMatchObject({ me: { name: 'Vera', topics: [expect.any(String)] } })
    await expect(page.locator('.topic', { hasText: 'Biscuits' })).toContainText('Your topic')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

test('a visitor’s first vote asks for the name on the way, and the focus then follows to the running topic', async ({
  page,
  board,
}) => {
  await board.open('visitor', `#topic-${board.topicId}`)
  await expect(button(page, 'Vote for Tea')).toBeFocused()
  await page.keyboard.press('Enter')
  await joinBoardAs(page.getByRole('dialog', { name: 'Join to vote' }), 'Vera')

  await expect.poll(board.saved).toMatchObject({ me: { name: 'Vera', votes: [board.topicId] } })
  await expect(button(page, 'Voted. Take back your vote for Tea')).toBeFocused()

  await board.discuss()
  await expect(page.locator('.stage-note').getByRole('heading', { name: 'Tea' })).toBeFocused()
})

test('the thumbs are one Tab away when their vote opens', async ({ page, board }) => {
  const timeboxId = await board.discuss()
  await board.open('guest')
  await button(page, 'Menu').focus()

  await board.moderate({ type: 'end-timebox', timeboxId })
  await expect(page.getByRole('heading', { name: '3 more minutes?' })).toBeFocused()
  await page.keyboard.press('Tab')
  await expect(button(page, 'Thumb up: more time')).toBeFocused()
})

test('a moderator goes on with a note after pressing a button, and sees where it was saved', async ({
  page,
  board,
}) => {
  await board.discuss()
  await board.open('moderator')
  await page.getByLabel('Add a note to Tea').fill('We agreed th')
  await button(page, 'Next topic').click()
  await expect(page.locator('#stage')).toHaveText('Naps')

  await page.keyboard.type('at green wins\n')
  await expect(page.getByText(/^Your note is saved under “.Tea.”/)).toBeVisible()
  expect(await board.saved()).toMatchObject({
    current: { topicId: board.nextId },
    lines: [{ topicId: board.topicId, kind: 'note', text: 'We agreed that green wins' }],
  })
})

test('the ended topic asks once without taking the focus, and only its own field answers', async ({ page, board }) => {
  const { topicId, nextId, moderate } = board
  const timeboxId = await board.discuss()
  await board.open('guest')
  const spoken = await recordAnnouncements(page)
  await button(page, 'Menu').focus()

  const napsTimeboxId = await moderate({ type: 'next-topic', timeboxId, topicId: nextId })
  await expect(answerField(page)).toHaveAccessibleName('What should we remember? Tea')
  await expect(answerField(page)).not.toBeFocused()
  await expect.poll(spoken).toMatch(/What should we remember\? One sentence on “.Tea.”/)

  await moderate({ type: 'undo', actId: napsTimeboxId })
  await expect(takeawayNote(page)).toBeHidden()
  await moderate({ type: 'next-topic', timeboxId, topicId: nextId })
  await page.getByLabel('Add a note to Naps').fill('Twenty minutes')
  await page.keyboard.press('Enter')
  await answerField(page).fill('Green wins')
  await page.keyboard.press('Enter')

  await expect(takeawayNote(page)).toHaveText(/^Tea\s*Green wins$/)
  await expect
    .poll(async () => (await board.saved()).lines)
    .toMatchObject([
      { topicId: nextId, kind: 'note', text: 'Twenty minutes' },
      { topicId, kind: 'takeaway', text: 'Green wins' },
    ])
  await expect.poll(spoken).toContain('Note saved.')
  expect((await spoken()).match(/should we remember/g)).toHaveLength(1)
})

for (const viewport of [laptop, { width: 390, height: 664 }])
  test(`at ${viewport.width} px, a begun answer keeps its topic and the focus whatever the room does`, async ({
    page,
    board,
  }) => {
    const { topicId, nextId, moderate } = board
    await moderate({ type: 'finish-topic', timeboxId: await board.discuss() })
    await page.setViewportSize(viewport)
    await board.open('guest')
    const commands = recordCommands(page)
    const stage = page.locator('#stage')
    await answerField(page).click()

    async function expectToGoOn(words: string): Promise<void> {
      await expect(answerField(page)).toHaveAccessibleName('What should we remember? Tea')
      await expect(answerField(page)).toBeFocused()
      await expectInSight(answerField(page))
      await page.keyboard.type(words)
    }

    await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Black wins' })
    const timeboxId = await moderate({ type: 'start-topic', topicId: nextId })
    await expect(page.getByText('Discussing now')).toBeAttached()
    await expectToGoOn('Green ')

    await moderate({ type: 'end-timebox', timeboxId })
    for (const thumb of ['Thumb up: more time', 'Thumb down: move on']) await expectInSight(button(page, thumb))
    await expectToGoOn('wins, ')

    const actId = await moderate({ type: 'finish-topic', timeboxId })
    await expect(stage).not.toHaveText('Naps')
    await expectToGoOn('and ')

    await moderate({ type: 'undo', actId })
    await moderate({ type: 'set-phase', phase: 'voting', finishTopicId: nextId })
    await expect(button(page, 'I’m done')).toBeVisible()
    await expectToGoOn('needs ')

    await board.setPhase('closed')
    await expect(page.getByText('About this topic')).toBeVisible()
    await expectToGoOn('no milk')

    await page.reload()
    await expect(answerField(page)).toHaveValue('Green wins, and needs no milk')
    const add = await button(page, 'Add').boundingBox()
    await button(page, 'Add').click()
    await expect(page.getByLabel('What’s your takeaway?')).toBeVisible()
    // However late Add is pressed again, Skip isn't there.
    expect((await button(page, 'Skip').boundingBox())?.x).toBeGreaterThan(add ? add.x + add.width : Infinity)
    await button(page, 'Skip').click()
    await expect(answerField(page)).toHaveAccessibleName('What should we remember? Naps')
    await expect
      .poll(async () => (await board.saved()).lines)
      .toMatchObject([
        { topicId, kind: 'takeaway', text: 'Black wins' },
        { topicId, kind: 'takeaway', text: 'Green wins, and needs no milk' },
      ])
    expect(commands).toEqual(['add-topic-takeaway'])
  })

test('an answer that is left empty gives way, and one that is on its way outlasts the closing', async ({
  page,
  board,
}) => {
  const { topicId, nextId, moderate } = board
  const timeboxId = await moderate({ type: 'next-topic', timeboxId: await board.discuss(), topicId: nextId })
  await board.open('guest')

  await answerField(page).click()
  await moderate({ type: 'finish-topic', timeboxId })
  await expect(page.locator('#stage')).not.toHaveText('Naps')
  await expect(answerField(page)).toHaveAccessibleName(/Tea$/)
  await answerField(page).blur()
  await expect(answerField(page)).toHaveAccessibleName(/Naps$/)

  const boardHasClosed = Promise.withResolvers<void>()
  await page.route('**/commands', (route) => boardHasClosed.promise.then(() => route.continue()))
  await answerField(page).fill('After lunch')
  await page.keyboard.press('Enter')
  await board.setPhase('closed')
  await expect(page.getByLabel('What’s your takeaway?')).toBeVisible()
  boardHasClosed.resolve()

  await expect.poll(board.saved).toMatchObject({ lines: [{ topicId: nextId, kind: 'takeaway', text: 'After lunch' }] })

  const wholeHour = page.getByLabel('What’s your takeaway?')

  await test.step('skipped questions stay as strips, also after a reload', async () => {
    await button(page, 'Skip').click()
    await page.reload()
    await page.getByRole('button', { name: /^One sentence on “.The whole hour/ }).click()
    await expect(wholeHour).toBeFocused()
  })

  await test.step('a rating sends no text, and the note says so', async () => {
    await wholeHour.fill('A good hour')
    await untilSaved(page, () => page.getByRole('radio', { name: '4 of 5' }).check())
    await expectInSight(takeawayNote(page).getByText('Not added yet'))
  })

  await test.step('a failed save keeps the note', async () => {
    const json = { code: 'invalid', title: 'That didn’t work.' }
    await page.route('**/commands', (route) => route.fulfill({ status: 422, json }), { times: 1 })
    await button(page, 'Add').click()
    await expect(notSaved(page)).toContainText(/A good hour.*That didn’t work\./)

    await page.reload()
    await expect(wholeHour).toHaveValue('A good hour')
    await expect(notSaved(page)).toBeHidden()
  })

  await test.step('a double click counts once', async () => {
    const commands = recordCommands(page)
    await button(page, 'Add').dblclick()
    await page.getByRole('button', { name: /^One sentence on “.Tea/ }).click()
    await expect.poll(board.saved).toMatchObject({ closing: [{ text: 'A good hour' }] })
    expect(commands).toEqual(['set-takeaway'])
    await expect(notSaved(page)).toBeHidden()
  })

  await answerField(page).fill('Green wins')
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await board.saved()).lines.at(-1)).toMatchObject({ topicId, text: 'Green wins' })
})

test('every text that the server refuses comes back, once', async ({ page, board }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await board.open('guest')
  const texts = notSaved(page).getByRole('listitem')
  const json = { code: 'invalid', title: 'That didn’t work.' }
  const refuseNext = () => page.route('**/commands', (route) => route.fulfill({ status: 422, json }), { times: 1 })

  await test.step('a topic returns to its field as it was', async () => {
    await refuseNext()
    await topicField(page).fill('Biscuits')
    await page.getByLabel('Post anonymously').check()
    await topicField(page).press('Enter')
    await expect(page.locator('.topic-form .field-error')).toHaveText('That didn’t work.')
    await expect(topicField(page)).toHaveValue('Biscuits')

    await topicField(page).press('Enter')
    await expect(page.getByText('Your topic, anonymous')).toBeVisible()
    await expect(notSaved(page)).toBeHidden()
  })

  const field = page.getByLabel('Add a note to Tea')
  await board.discuss()

  await test.step('an edit leaves its dialog, and comes into view', async () => {
    await field.fill('Black')
    await untilSaved(page, () => field.press('Enter'))
    await chooseInMore(page, 'Black', /^Edit/)
    await refuseNext()
    await page.getByRole('dialog').getByRole('textbox').fill('Black, with milk')
    await button(page, 'Save').click()
    await expect(page.getByRole('dialog')).toBeHidden()
    await expectInSight(texts.getByText('Black, with milk'))

    await untilSaved(page, () => button(page, 'Try again').click())
    await expect(page.locator('.line')).toContainText(['Black, with milk'])
    await expect(notSaved(page)).toBeHidden()
  })

  await test.step('notes that were on their way at the closing stay after a reload', async () => {
    const boardHasClosed = Promise.withResolvers<void>()
    await page.route('**/commands', (route) => boardHasClosed.promise.then(() => route.continue()))
    for (const text of ['Green', 'White']) {
      await field.fill(text)
      await field.press('Enter')
    }
    await board.setPhase('closed')
    boardHasClosed.resolve()

    const both = [/Green.*This board is closed/, /White.*This board is closed/]
    await expect(texts).toHaveText(both)
    await page.reload()
    await expect(texts).toHaveText(both)
    await expect(page.getByRole('textbox')).toHaveValue('')
    await expect(button(page, 'Try again')).toHaveCount(0)

    await texts.last().getByRole('button', { name: 'Copy' }).click()
    await expect(button(page, 'Copied')).toBeVisible()
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('White')
  })

  await test.step('a note can become the takeaway, and a second press on Discard spares the next text', async () => {
    const takeaway = page.getByLabel('What’s your takeaway?')
    await takeaway.fill('Green')
    await takeaway.fill('White')
    await expect(texts).toHaveCount(2)
    await expect(takeawayNote(page).locator('.refusal')).toBeHidden()

    await untilSaved(page, () => takeaway.press('Enter'))
    await expect(texts).toHaveCount(2)

    await expect(button(page, 'Discard').first()).toBeEnabled()
    // The page presses by itself, since a busy machine could be late with the second press.
    await notSaved(page).evaluate(async (list) => {
      for (const _press of [1, 2]) {
        list.querySelector<HTMLElement>('li button:last-child')?.click()
        await new Promise(requestAnimationFrame)
      }
    })
    await expect(texts).toHaveText([/White/])
  })
})

test('a note that the closing interrupted can become the takeaway', async ({ page, board }) => {
  await board.discuss()
  await board.open('guest')
  await page.getByLabel('Add a note to Tea').fill('Green w')
  await board.setPhase('closed')

  await expect(notSaved(page)).toContainText('Green w')
  await button(page, 'Use as my takeaway').click()
  await expect(notSaved(page)).toBeHidden()
  await page.keyboard.type('ins\n')
  await expect.poll(board.saved).toMatchObject({ closing: [{ text: 'Green wins' }] })
  await expect(answerField(page)).toHaveAccessibleName(/Tea$/)
})

test('pressing I’m done after the last vote leaves it on', async ({ page, board }) => {
  await board.moderate({ type: 'change-settings', settings: { votesEach: 1 } })
  await board.setPhase('voting')
  await board.open('guest')
  await button(page, 'Vote for Tea').click()
  await expect(button(page, 'I’m done')).toHaveAttribute('aria-pressed', 'true')

  await button(page, 'I’m done').press('Enter')
  await expect(button(page, 'I’m done')).toHaveAttribute('aria-pressed', 'true')
})
