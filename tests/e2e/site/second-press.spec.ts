import { expect, type Locator, type Page } from '@playwright/test'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { awaitConfirmCode, expectSeatSaved, saveSeatButton } from '#tests/support/browser/guest'
import { startRelay } from '#tests/support/browser/relay'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { freshAddress, readEvent, signInAs } from '#tests/support/sites/site'

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true })

/** Playwright's own actions wait for a page that is loading, so this taps where the control is now. */
async function tapperOf(control: Locator): Promise<() => Promise<void>> {
  await control.scrollIntoViewIfNeeded()
  await control.tap({ trial: true })
  const { x = 0, y = 0, width = 0, height = 0 } = (await control.boundingBox()) ?? {}
  return () => control.page().touchscreen.tap(x + width / 2, y + height / 2)
}

/** Answers with 204, which leaves the page as it is while it waits, but lets a test use it. Returns what was sent. */
async function leaveUnanswered(page: Page, url: string): Promise<string[]> {
  const sent: string[] = []
  await page.route(url, (route) => {
    sent.push(route.request().postData() ?? '')
    return route.fulfill({ status: 204 })
  })
  return sent
}

async function fillInRsvp(page: Page, email: string): Promise<void> {
  await page.getByLabel('Your name').fill('Lena')
  await page.getByLabel('Email', { exact: true }).fill(email)
}

const slowNotice = (page: Page) => page.getByRole('alert').filter({ hasText: 'This is taking long.' })

test('a guest on a slow connection sends the RSVP form twice and the code twice', async ({
  page,
  request,
  baseURL,
}) => {
  const email = freshAddress('lena')
  const event = await aMeeting('Pressed twice')
  const relay = await startRelay(Number(new URL(baseURL ?? '').port))
  const posts: string[] = []
  page.on('request', (sent) => {
    if (sent.method() === 'POST') posts.push(sent.url().replace(/.*\//, ''))
  })

  try {
    await page.clock.install()
    await page.goto(`${relay.url}/events/${event.slug}#rsvp`)
    await fillInRsvp(page, email)
    const save = await tapperOf(saveSeatButton(page))
    const answerForm = relay.holdAnswers()
    await save()
    const code = await awaitConfirmCode(request, email)
    await save()
    answerForm()

    const field = page.getByLabel('Code', { exact: true })
    await expect(field).toBeFocused()
    const confirm = await tapperOf(saveSeatButton(page))
    await field.focus()
    const answerCode = relay.holdAnswers()
    await page.keyboard.type(code)
    await expect.poll(async () => (await readEvent(request, event.slug)).going).toBe(1)
    await confirm()
    answerCode()
    await expectSeatSaved(page)

    await page.goto(`${relay.url}/events/${event.slug}`)
    await expect(page.locator('#rsvp').getByRole('heading')).toHaveText('You’re going')
    expect(posts).toEqual(['rsvps', 'code'])
    expect(await rowsOf(await siteDatabase(), 'SELECT 1 FROM "RsvpRequest" WHERE email = $1', [email])).toHaveLength(1)
  } finally {
    relay.close()
  }
})

test('a form that gets no answer can be sent changed, after Back, and after 20 seconds', async ({ page }) => {
  const event = await aMeeting('No answer')
  const sent = await leaveUnanswered(page, '**/api/events/*/rsvps')
  const namesSent = () => sent.map((body) => new URLSearchParams(body).get('name'))
  await page.clock.install()
  const loadScripts = await openWithoutScriptsYet(page, `/events/${event.slug}`)

  await fillInRsvp(page, freshAddress('lena'))
  await saveSeatButton(page).tap()
  await saveSeatButton(page).tap()
  await loadScripts()
  await page.getByLabel('Your name').press('Enter')
  await page.getByLabel('Your name').fill('Lena M.')
  await saveSeatButton(page).tap()
  await expect.poll(namesSent).toEqual(['Lena', 'Lena M.'])
  await expect(slowNotice(page)).toBeHidden()

  await page.clock.fastForward(21_000)
  await expect(slowNotice(page)).toContainText('If you get several emails, use the newest.')
  await expect(slowNotice(page)).toBeInViewport({ ratio: 1 })
  await saveSeatButton(page).tap()
  await expect.poll(namesSent).toEqual(['Lena', 'Lena M.', 'Lena M.'])
  await expect(slowNotice(page)).toBeHidden()

  // What a browser fires when Back restores a page from memory, which Playwright turns off.
  await page.evaluate(() => dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })))
  await saveSeatButton(page).tap()
  await expect.poll(() => sent.length).toBe(4)
})

test('the code’s form counts as changed only if its digits are', async ({ page }) => {
  const event = await aMeeting('The same digits')
  const sent = await leaveUnanswered(page, '**/rsvps/code')
  await page.clock.install()
  await page.goto(`/events/${event.slug}`)
  await fillInRsvp(page, freshAddress('lena'))
  await saveSeatButton(page).tap()

  const field = page.getByLabel('Code', { exact: true })
  await field.fill('１２３４５６')
  await page.clock.fastForward(5_000)
  await page.getByLabel('Show my name').check()
  await saveSeatButton(page).tap()
  await field.fill('123 456')
  await field.fill('123457')

  await expect.poll(() => sent.map((body) => new URLSearchParams(body).get('code'))).toEqual(['１２３４５６', '123457'])
})

test('the page that asks for one more press sends its form once', async ({ page }) => {
  const event = await aMeeting('One more press')
  await page.goto(`/events/${event.slug}`)
  await fillInRsvp(page, freshAddress('lena'))
  await page
    .locator('#rsvp label.hidden input')
    .first()
    .evaluate((trap: HTMLInputElement) => trap.setAttribute('value', 'a bot'))
  await saveSeatButton(page).tap()
  const send = page.getByRole('button', { name: 'Send it now' })
  await expect(send).toBeVisible()

  const sent = await leaveUnanswered(page, '**/api/events/*/rsvps')
  await page.clock.install()
  await send.tap()
  await send.tap()
  await page.clock.fastForward(21_000)

  await expect(slowNotice(page)).toBeVisible()
  expect(sent).toHaveLength(1)
})

test('another button works at once, and then the first one again', async ({ page }) => {
  const event = await aMeeting('Two buttons')
  const sent = await leaveUnanswered(page, '**/api/{subscriptions,events/*/rsvps}')
  await page.goto(`/events/${event.slug}`)
  await page.locator('#rsvp').getByLabel('Your name').fill('Lena')
  for (const field of await page.locator('[type=email]:visible').all()) await field.fill(freshAddress('lena'))

  await saveSeatButton(page).tap()
  await page.getByRole('button', { name: 'Invite me' }).tap()
  await expect(saveSeatButton(page)).toHaveAttribute('aria-busy', 'false')
  await saveSeatButton(page).tap()

  await expect.poll(() => sent.map((body) => new URLSearchParams(body).get('name'))).toEqual(['Lena', null, 'Lena'])
})

test('a server action runs once, says when it takes long, and can run again afterward', async ({ page }) => {
  const event = await aMeeting('A slow action')
  await signInAs(page, 'organizer')
  await page.clock.install()
  await page.goto(`/organize/events/${event.id}/guests`)
  const openForm = async () => {
    await page.getByRole('link', { name: 'Add a guest' }).tap()
    await page.waitForURL(/open=add/)
  }
  await openForm()
  const connection = Promise.withResolvers<void>()
  const sent: string[] = []
  await page.route(`**/organize/events/${event.id}/guests*`, async (route) => {
    if (route.request().method() === 'POST')
      sent.push(/\b(?:ana|bo)\b/.exec(route.request().postData() ?? '')?.[0] ?? '')
    await connection.promise
    await route.continue()
  })

  const form = page.locator('form', { has: page.getByRole('button', { name: 'Add guest', includeHidden: true }) })
  await form.getByLabel('Name').fill('ana')
  const anasEmail = freshAddress('ana')
  await form.getByLabel('Email').fill(anasEmail)
  await form.getByRole('button').tap()
  await form.getByRole('button').tap()
  await page.clock.fastForward(21_000)
  await expect(slowNotice(page)).toHaveText('This is taking long. Check your connection, and try again.')
  connection.resolve()
  await expect(slowNotice(page)).toBeHidden()
  await expect(page.getByRole('row').filter({ hasText: 'ana' })).toBeVisible()

  // Actions run in order, so a repeat would have been sent before these two.
  for (const [name, email] of [
    ['ana', anasEmail],
    ['bo', freshAddress('bo')],
  ] as const) {
    await expect(form.getByRole('button', { includeHidden: true })).toHaveAttribute('aria-busy', 'false')
    await expect(form).toBeHidden()
    await openForm()
    await form.getByLabel('Name').fill(name)
    await form.getByLabel('Email').fill(email)
    await form.getByRole('button').tap()
  }
  await expect.poll(() => sent.at(-1)).toBe('bo')
  expect(sent).toEqual(['ana', 'ana', 'bo'])
})

test('after the browser’s Stop, a form can be sent at once', async ({ page, context }) => {
  let posts = 0
  await page.route('**/api/sign-in', () => void posts++)
  await page.goto('/sign-in')
  await page.getByLabel('Email', { exact: true }).fill(freshAddress('lena'))
  const button = page.getByRole('button', { name: 'Email me a link' })
  const send = await tapperOf(button)
  const browser = await context.newCDPSession(page)

  for (const count of [1, 2]) {
    await send()
    await expect.poll(() => posts).toBe(count)
    await browser.send('Page.stopLoading')
    await expect(button).toHaveAttribute('aria-busy', 'false')
  }
})

test('a question ignores taps and keys in its first half second, also with reduced motion', async ({
  page,
  context,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await signInAs(page, 'member')
  await page.goto('/settings#devices')
  const sent = await leaveUnanswered(page, '**/settings')
  const question = page.getByRole('alertdialog')

  // The half second is an animation, so this stops its clock.
  const browser = await context.newCDPSession(page)
  await browser.send('Animation.setPlaybackRate', { playbackRate: 0 })
  await page.locator('#devices [aria-haspopup=dialog]').last().dispatchEvent('click')
  await question.getByRole('button').first().tap({ force: true })
  await question.getByRole('button').first().press('Enter')
  await expect(question).toBeVisible()

  await browser.send('Animation.setPlaybackRate', { playbackRate: 1 })
  await question.getByRole('button', { name: 'Cancel' }).tap()
  await expect(question).toBeHidden()
  expect(sent).toEqual([])
})
