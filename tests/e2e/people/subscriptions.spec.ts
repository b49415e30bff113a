import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, linkTo, signInAs, signInByApi } from '#tests/support/sites/site'

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('someone subscribes on the home page, hears of the next event, and leaves with one click', async ({
    page,
    request,
    browser,
  }) => {
    test.slow()
    const email = freshAddress('reader')
    await page.goto('/')
    const form = page.getByRole('contentinfo').locator('form', { has: page.getByRole('button', { name: 'Invite me' }) })
    await form.getByRole('textbox').fill('reader@nowhere')
    await form.getByRole('button').click()
    const again = page.getByRole('main').getByRole('textbox', { name: 'Invite me to future events' })
    await expect(again).toHaveValue('reader@nowhere')
    await again.fill(email)
    await page.getByRole('main').getByRole('button', { name: 'Invite me' }).click()
    await expect(page.getByRole('status')).toContainText('We sent you a link.')
    await page.goto(linkTo(await awaitMail(request, email, /Confirm your subscription/), '/subscribe/'))
    await page.getByRole('button', { name: 'Confirm' }).click()
    await expect(page.getByText('You’re on the list.')).toBeVisible()

    const organizer = await browser.newPage({ javaScriptEnabled: true })
    await signInAs(organizer, 'organizer')
    const title = `News ${newId().slice(0, 6)}`
    await organizer.goto(`/organize/events/${(await aMeeting(title)).id}`)
    await organizer.getByRole('link', { name: 'Write the invitation' }).click()
    await expect(organizer.frameLocator('iframe').getByText(title).first()).toBeVisible()
    await organizer.getByRole('button', { name: /^Send to [\d,]+ subscriber/ }).click()
    await expect(organizer.getByText('Your email is on its way to subscribers.')).toBeVisible()
    await organizer.close()

    const leave = linkTo(await awaitMail(request, email, new RegExp(`invited: ${title}`)), '/unsubscribe/')
    // A link scanner opens it first.
    expect((await request.get(leave)).status()).toBe(200)
    await page.goto(leave)
    await page.getByRole('button', { name: 'Unsubscribe' }).click()
    await expect(page.getByText('You’re unsubscribed.')).toBeVisible()
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect(page.getByText(`We email ${email}`)).toBeVisible()
  })
})

test('a mail program unsubscribes with one request, without cookies or redirect, in either form', async ({
  request,
}) => {
  test.slow()
  const email = freshAddress('clicker')
  expect((await request.post('/api/subscriptions', { data: { email } })).status()).toBe(202)
  const confirm = linkTo(await awaitMail(request, email, /Confirm your subscription/), '/subscribe/')
  const act = async (link: string, action: string) => {
    const token = new URL(link).pathname.split('/').at(-1)
    expect((await request.post(`/api/subscriptions/${token}`, { data: { action } })).status()).toBe(200)
  }
  await act(confirm, 'confirm')

  const { id } = await aMeeting('News for one click')
  await signInByApi(request, 'organizer')
  expect((await request.post(`/api/organize/events/${id}/announcement`, { data: { action: 'send' } })).status()).toBe(
    200,
  )
  const mail = await awaitMail(request, email, /invited: News for one click/)
  expect(mail.headers['List-Unsubscribe-Post']).toBe('List-Unsubscribe=One-Click')
  const address = /^<(\S+)>$/.exec(mail.headers['List-Unsubscribe'] ?? '')?.[1] ?? ''
  const leave = linkTo(mail, '/unsubscribe/')
  // Mail programs without one-click support open the page.
  expect((await fetch(address)).url).toBe(leave)
  const multipart = new FormData()
  multipart.set('List-Unsubscribe', 'One-Click')
  const shown = async () => (await request.get(leave)).text()
  const form = new URLSearchParams({ 'List-Unsubscribe': 'One-Click' })
  // A provider's server sends no origin. A mail program's web view sends its own, or "null".
  const origins = ['https://mail.example.org', 'null']
  const fromWebViews = origins.map((origin) => ({ body: form, headers: { origin, 'sec-fetch-site': 'cross-site' } }))
  for (const sent of [{ body: form }, { body: multipart }, ...fromWebViews]) {
    expect(await shown()).not.toContain('You’re unsubscribed.')
    const answer = await fetch(address, { method: 'POST', ...sent, redirect: 'manual' })
    expect([answer.status, answer.headers.get('set-cookie')]).toEqual([200, null])
    expect(await shown()).toContain('You’re unsubscribed.')
    await act(leave, 'undo')
  }
})
