import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'
import { aMeeting } from '#tests/support/database/dump'
import { aSubscriber, invitationTo } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

it('lets someone subscribe in the footer after a mistake, hear of the next event, leave, and undo that', async () => {
  const [page, email] = [await aPlainPage(), freshAddress('reader')]
  const label = 'Invite me to future events'
  await page.goto('/')
  page.fill(label, 'reader@nowhere', page.find('.site-footer'))
  await page.press('Invite me', page.find('.site-footer'))
  expect(page.field(label, page.find('main')).value).toBe('reader@nowhere')

  page.fill(label, email, page.find('main'))
  await page.press('Invite me', page.find('main'))
  expect(page.text('[role=status]')).toContain('We sent you a link.')

  await page.goto(linkTo(await awaitMail(page.request, email, /Confirm your subscription/), '/subscribe/'))
  await page.press('Confirm')
  expect(page.text()).toContain('You’re on the list.')

  const organizer = await aPlainPage('organizer')
  const leave = linkTo(await invitationTo(organizer.request, await aMeeting('News'), email), '/unsubscribe/')
  // A link scanner opens it first.
  expect((await fetch(leave)).status).toBe(200)
  await page.goto(leave)
  await page.press('Unsubscribe')
  expect(page.text()).toContain('You’re unsubscribed.')

  await page.press('Undo')
  expect(page.text()).toContain(`We email ${email}`)
})

it('lets a mail program unsubscribe with one request, without cookies or redirect, in either form', async () => {
  const { request } = await aPlainPage()
  const organizer = await aPlainPage('organizer')
  const mail = await invitationTo(organizer.request, await aMeeting('News'), await aSubscriber('Cy'))
  const address = /^<(\S+)>$/.exec(mail.headers['List-Unsubscribe'] ?? '')?.[1] ?? ''
  const leave = linkTo(mail, '/unsubscribe/')
  const shown = async () => (await request.get(leave)).text()
  expect(mail.headers['List-Unsubscribe-Post']).toBe('List-Unsubscribe=One-Click')
  // Mail programs without one-click support open the page.
  expect((await fetch(address)).url).toBe(leave)

  const form = new URLSearchParams({ 'List-Unsubscribe': 'One-Click' })
  const multipart = new FormData()
  multipart.set('List-Unsubscribe', 'One-Click')
  // A provider's server sends no origin. A mail program's web view sends its own, or "null".
  const origins = ['https://mail.example.org', 'null']
  const fromWebViews = origins.map((origin) => ({ body: form, headers: { origin, 'sec-fetch-site': 'cross-site' } }))

  for (const sent of [{ body: form }, { body: multipart }, ...fromWebViews]) {
    expect(await shown()).not.toContain('You’re unsubscribed.')
    const answer = await fetch(address, { method: 'POST', ...sent, redirect: 'manual' })
    expect([answer.status, answer.headers.get('set-cookie')]).toEqual([200, null])
    expect(await shown()).toContain('You’re unsubscribed.')
    await post(request, `/api/subscriptions/${leave.split('/').at(-1)}`, { action: 'undo' })
  }
})
