import { expect, type Page } from '@playwright/test'
import { chooseInMenu } from '#tests/e2e/support/board-page'
import { dontWaitForScripts, openWithoutScriptsYet } from '#tests/e2e/support/browser'
import { phone } from '#tests/e2e/support/screen'
import type { ApiBoard } from '#tests/support/board/api-board'
import { joinBoardAs } from '#tests/support/browser/guest'
import { axeFindings } from '#tests/support/browser/looks'
import { startRelay } from '#tests/support/browser/relay'
import { awaitMail, freshAddress, linkTo, signInAs } from '#tests/support/sites/site'
import { test as base, open, openAs } from './boards.ts'

/** A board on which “Tea” is being discussed. */
type Hour = ApiBoard & { topicId: string; timeboxId: string }

const test = base.extend<{ hour: Hour }>({
  hour: async ({ aBoard }, use) => {
    const board = await aBoard('An hour on phones')
    const topicId = await board.moderate({ type: 'propose', title: 'Tea' })
    await board.moderate({ type: 'propose', title: 'Naps' })
    await board.moderate({ type: 'change-settings', settings: { romanVoteSeconds: 0 } })
    await board.setPhase('discussing')
    await use({ ...board, topicId, timeboxId: await board.moderate({ type: 'start-topic', topicId }) })
  },
})

test.use({ viewport: phone, hasTouch: true })

async function join(page: Page, url: string): Promise<void> {
  await open(page, url)
  await joinBoardAs(page, 'Gus')
  await expect(page.getByRole('button', { name: 'Raise hand' })).toBeInViewport()
  await expect(page.locator('.connection.on')).toBeVisible()
}

test('the note field is one tap away, and stays put while notes and hands arrive', async ({ page, hour }) => {
  await join(page, hour.url)
  await page.getByRole('button', { name: 'Add a note' }).tap()
  const field = page.getByLabel('Add a note to Tea')
  await expect(field).toBeFocused()
  await expect(field).toBeInViewport({ ratio: 1 })
  const top = async () => Math.round((await field.boundingBox())?.y ?? Number.NaN)
  const before = await top()
  for (const text of ['One', 'Two', 'Three', 'Four'])
    await hour.moderate({ type: 'add-line', topicId: hour.topicId, kind: 'note', text })
  const { me } = await hour.read()
  await hour.moderate({ type: 'raise-hand', topicId: hour.topicId, participantId: me.id })
  await expect(page.getByText('Waiting to speak')).toBeAttached()
  await expect(page.locator('.line')).toContainText(['Four', 'Three', 'Two', 'One'])
  await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThanOrEqual(1)
})

test('a phone whose stream stalled shows the thumb vote when it is unlocked', async ({ page, hour, baseURL }) => {
  const network = await startRelay(Number(new URL(baseURL ?? '').port))
  try {
    // With the clock standing still, no timeout can bring the stream back.
    await page.clock.install()
    await join(page, network.url + hour.url)
    // Joining opens a new stream, which has a place to resume from once something came through.
    await hour.moderate({ type: 'add-line', topicId: hour.topicId, kind: 'note', text: 'Heard' })
    await expect(page.locator('.line')).toContainText(['Heard'])
    network.stall()
    await hour.moderate({ type: 'end-timebox', timeboxId: hour.timeboxId })
    const reopened = page.waitForRequest(/\/stream\?since=/)
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5_000)
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    await reopened
    await page.clock.resume()
    await expect(page.getByRole('button', { name: 'Thumb up: more time' })).toBeInViewport()
  } finally {
    network.close()
  }
})

test('a phone that stays on notices a stalled stream, and shows the thumb vote', async ({ page, hour, baseURL }) => {
  const network = await startRelay(Number(new URL(baseURL ?? '').port))
  try {
    await page.clock.install()
    await join(page, network.url + hour.url)
    await hour.moderate({ type: 'add-line', topicId: hour.topicId, kind: 'note', text: 'Heard' })
    await expect(page.locator('.line')).toContainText(['Heard'])
    // New streams wait, so that the page can be seen without one.
    const { promise: mended, resolve: mend } = Promise.withResolvers<void>()
    await page.route(/\/stream\?since=/, (route) => mended.then(() => route.continue()))
    network.stall()
    await hour.moderate({ type: 'end-timebox', timeboxId: hour.timeboxId })
    // Without a pulse it would take 40 seconds.
    await page.clock.runFor(5_000)
    await expect(page.locator('.connection.away')).toBeVisible({ timeout: 10_000 })
    mend()
    await expect(page.getByRole('button', { name: 'Thumb up: more time' }).last()).toBeInViewport()
    await expect(page.locator('.connection.on')).toBeVisible()
  } finally {
    network.close()
  }
})

test('a walk-in gets the next date, the notes and invitations from the closed board', async ({
  page,
  hour,
  request,
}) => {
  const email = freshAddress('gus')
  await openAs('guest', page, hour)
  await hour.setPhase('closed')
  await expect(page.getByText('Next event')).toBeVisible()
  await page.getByLabel('What’s your takeaway?').fill('Worth the walk')
  await page.getByRole('link', { name: 'Email me the notes' }).click()
  await page.getByLabel('Your email address').fill(email)
  await page.getByLabel('Invite me to future events').check()
  await page.getByRole('button', { name: 'Email me the notes' }).click()
  await expect(page.locator('.pile-progress')).toHaveText('Not added yet')
  await expect(page.locator('.pile-progress')).toBeInViewport()
  await page.getByRole('button', { name: 'Email me the notes' }).click()
  await expect(page.getByText('Check your email.')).toBeInViewport()
  await page.goto(linkTo(await awaitMail(request, email, /Confirm to get the notes/), '/notes-request/'))
  expect(await axeFindings(page)).toEqual([])
  await page.getByRole('button', { name: 'Confirm' }).click()
  await expect(page.getByText('You’re all set.')).toBeVisible()
  await expect(
    page.getByText(/If we publish notes, we’ll email them to .+\. We’ll also invite you to future events/),
  ).toBeVisible()
})

test('a guest gets the closed board after a failed download, once the connection is back', async ({ page, aBoard }) => {
  const board = await aBoard('A failed download')
  await openAs('guest', page, board)
  await page.route('**/_next/**/*.js', (route) => route.abort())
  await board.setPhase('closed')
  const failure = page.locator('.refusal', { hasText: 'We couldn’t load part of this page.' })
  await expect(failure).toBeVisible()
  await page.context().setOffline(true)
  await expect(page.locator('.connection.on')).toBeHidden()
  await page.unroute('**/_next/**/*.js')
  await page.context().setOffline(false)
  await expect(page.locator('.board-closed')).toBeVisible({ timeout: 30_000 })
  await expect(failure).toBeHidden()
})

/** Runs in the page. Removes what Safari got after 16.4. */
function asOnIos16(): void {
  const iterator = Object.getPrototypeOf(Object.getPrototypeOf([].values()))
  const newer: [object, string][] = [
    [HTMLElement.prototype, 'popover showPopover hidePopover togglePopover'],
    [Element.prototype, 'checkVisibility'],
    [Map, 'groupBy'],
    [Object, 'groupBy'],
    [Promise, 'withResolvers try'],
    [AbortSignal, 'any'],
    [URL, 'canParse parse'],
    [Set.prototype, 'union intersection difference isSubsetOf'],
    [iterator, 'map filter find some every reduce flatMap toArray take drop forEach'],
    [window, 'Notification requestIdleCallback'],
  ]
  for (const [owner, names] of newer) for (const name of names.split(' ')) Reflect.deleteProperty(owner, name)
}

test('a moderator has menus, keys and thumbs with what iOS 16.4 offers', async ({ page, hour }) => {
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  await page.addInitScript(asOnIos16)
  await page.route('**/*.css', async (route) => {
    const css = await (await route.fetch()).text()
    await route.fulfill({ contentType: 'text/css', body: css.replaceAll('(scripting:', '(unknown:') })
  })
  await signInAs(page, 'organizer')
  await page.goto(hour.url)
  await expect(page.locator('.connection.on')).toBeVisible()
  await expect(page.locator('.board [popover]')).toHaveCount(0)
  const hide = page.getByRole('button', { name: 'Hide Naps' })
  await page.getByRole('button', { name: 'More for Naps' }).tap()
  await expect(hide).toBeInViewport({ ratio: 1 })
  await page.touchscreen.tap(100, 10)
  await expect(hide).toBeHidden()
  const shorten = page.getByRole('button', { name: 'Take off a minute' })
  await page.getByRole('button', { name: 'Timer', exact: true }).tap()
  await expect(shorten).toBeInViewport({ ratio: 1 })
  await page.locator('.board-name').tap()
  await expect(shorten).toBeHidden()
  await page.keyboard.press('h')
  await expect(page.getByRole('status')).toContainText('You’re next')
  await expect(page.locator('.next-speakers')).toBeVisible()
  await chooseInMenu(page, 'Sounds and alerts')
  await expect(page.getByText('This browser doesn’t let websites show notifications.')).toBeVisible()
  await page.keyboard.press('Escape')
  await hour.moderate({ type: 'end-timebox', timeboxId: hour.timeboxId })
  await expect(page.getByRole('button', { name: 'Thumb up: more time' }).first()).toBeInViewport()
  expect(errors).toEqual([])
})

test('a browser that cannot run the scripts is told what it needs', async ({ page, hour }) => {
  await dontWaitForScripts(page)
  await page.route('**/_next/**/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'static{' }))
  await page.goto(hour.url)
  await page.evaluate(() => {
    for (const animation of document.getAnimations())
      if (animation instanceof CSSAnimation && animation.animationName.startsWith('not-started')) animation.finish()
  })
  await expect(page.getByText(/hasn’t started.+Safari 16\.4/)).toBeInViewport()
  await expect(page.getByText('Connecting')).toBeHidden()
  expect(await axeFindings(page)).toEqual([])
  await page.goto(`${hour.url}/screen`)
  expect(await axeFindings(page)).toEqual([])
  await expect(page.getByText(/hasn’t started.+Safari 16\.4/)).toBeInViewport()
})

test('a guest who is faster than the scripts keeps their name, and joins once they have loaded', async ({
  page,
  hour,
}) => {
  const loadScripts = await openWithoutScriptsYet(page, hour.url)
  const join = page.getByRole('button', { name: 'Join', exact: true })
  await page.getByLabel('Your name').fill('Quick')
  await expect(join).toBeDisabled()
  await loadScripts()
  await join.tap()
  await expect(page.getByText('You joined as')).toContainText('Quick')
})

test('a topic or a note that is typed before the scripts have loaded is not lost to Enter', async ({
  page,
  hour,
  aBoard,
}) => {
  // A phone shows the note field only after a tap.
  await page.setViewportSize({ width: 1280, height: 720 })
  await signInAs(page, 'member')
  const collecting = await aBoard('Quick topics')
  for (const [url, label, text] of [
    [collecting.url, 'What should we talk about?', 'An early topic'],
    [hour.url, 'Add a note to Tea', 'An early note'],
  ] as const) {
    const loadScripts = await openWithoutScriptsYet(page, url)
    const field = page.getByLabel(label)
    await field.fill(text)
    await expect(page.locator('form', { has: field }).locator('[type=submit]:enabled')).toHaveCount(0)
    await field.press('Enter')
    await loadScripts()
    expect((await field.inputValue()).trim()).toBe(text)
    await expect(page.locator('form', { has: field }).locator('[type=submit]')).toBeEnabled()
    await field.press('Enter')
    await expect(page.getByText(text, { exact: true }).first()).toBeVisible()
    await expect(page).toHaveURL(url)
  }
})
