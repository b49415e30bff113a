import { expect, it } from 'vitest'
import { flip, isFolded } from '#tests/site/support/page-parts'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { codeIn } from '#tests/support/browser/guest'
import { textOf } from '#tests/support/html'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linkTo, mailsTo, signInByMail } from '#tests/support/sites/site'

/** Someone new has opened their settings. */
async function settingsOf(email: string, name: string): Promise<PlainPage> {
  const page = await aPlainPage()
  await signInByMail(page.request, email, name)
  await page.goto('/settings')
  return page
}

async function askForAddress(page: PlainPage, email: string): Promise<void> {
  page.fill('New email address', email)
  await page.press('Change email address')
}

it('leads the settings with RSVPs, and lets each switch take effect at once', async () => {
  const page = await settingsOf(freshAddress('sam'), 'Sam')
  expect(page.findAll('main h2').map(textOf)[0]).toBe('Your RSVPs')

  for (const name of ['Invite me to future events', 'Always show my name', 'Let members find me'])
    expect([await flip(page, name), await flip(page, name)], name).toEqual([true, false])

  const reminders = 'Send me reminders and thank-yous'
  expect([await flip(page, reminders), await flip(page, reminders)]).toEqual([false, true])
})

it('opens the fold of the email address for its error', async () => {
  const page = await settingsOf(freshAddress('max'), 'Max')
  expect(isFolded(page.field('New email address'))).toBe(true)

  await askForAddress(page, 'max@nowhere')

  expect(page.descriptionOf('New email address')).toContain('That doesn’t look like an email address.')
  expect(isFolded(page.field('New email address'))).toBe(false)
})

it('says after “Send again” that it sent the emails about a change of address', async () => {
  const page = await settingsOf(freshAddress('lee'), 'Lee')
  const confirmation = 'Sent again, unless you’ve reached the hourly limit.'
  await askForAddress(page, freshAddress('lee-new'))
  expect(page.text()).not.toContain(confirmation)

  await page.press('Send again')

  expect(page.text()).toContain(confirmation)
})

it('changes an email address once both addresses confirm, also in the download of one’s data', async () => {
  const [old, next] = [freshAddress('kim'), freshAddress('kim-new')]
  const [page, phone] = [await settingsOf(old, 'Kim'), await aPlainPage()]
  await askForAddress(page, next)
  expect(page.text()).toContain('Confirm from your old address and the new one')

  for (const mail of [
    await awaitMail(page.request, old, /Confirm your email change/),
    await awaitMail(page.request, next, /Confirm your new email address/),
  ]) {
    await phone.goto(linkTo(mail, '/address/'))
    await phone.press(/^(Change my email|Yes, use this) address$/)
  }
  expect(phone.text('h1')).toBe('Your email address has changed')

  await page.goto('/settings')
  expect(page.text()).toContain(next)
  const file = await page.request.get('/api/own-data')
  expect(file.headers()['content-disposition']).toContain('attachment')
  expect(await file.json()).toMatchObject({ profile: { name: 'Kim', email: next } })
})

it('deletes an account only for its own address', async () => {
  const email = freshAddress('kim')
  const page = await settingsOf(email, 'Kim')
  const deleteWith = async (typed: string) => {
    page.fill('Type your email address to confirm', typed)
    await page.press('Delete my account')
  }
  await page.follow('Delete my account')

  await deleteWith(freshAddress('other'))
  expect(page.text()).toContain('That’s not your email address')

  await deleteWith(email)
  expect(page.text('h1')).toBe('Your account is deleted')
  await page.goto('/settings')
  expect(page.url).toContain('/sign-in')
  await awaitMail(page.request, email, /Your data is deleted/)
})

it.each([
  ['one device', /^Sign out of .*(?<!devices)$/],
  ['the other devices', /^Sign out of other devices$/],
])('ends a session at once when another one signs out of %s', async (_, button) => {
  const email = freshAddress('lee')
  const [other, page] = [await settingsOf(email, 'Lee'), await settingsOf(email, 'Lee')]
  expect(page.text().match(/This device/g)).toHaveLength(1)

  await page.press(button, page.find('#devices'))
  expect(page.findAll('#devices button', button)).toHaveLength(0)
  // Browsers open a fold for an anchor in it.
  expect(new URL(page.url).hash).toBe('#devices')
  expect(page.text('details #devices')).toContain('This device')

  await other.reload()
  expect(other.url).toContain('/sign-in')
})

it('signs someone in by the link in their email, in another browser, and only once', async () => {
  const email = freshAddress('ada')
  const [{ request }, page] = [await settingsOf(email, 'Ada'), await aPlainPage()]
  await post(request, '/api/sign-in', { email })
  await expect.poll(() => mailsTo(request, email)).toHaveLength(2)
  const link = linkTo(await awaitMail(request, email, /Sign in/), '/sign-in/link/')

  await page.goto(link)
  expect(page.text()).toContain(`with ${email}`)
  await page.press('Sign in on this device')
  await page.goto('/settings')
  expect(page.field(/^Name/).value).toBe('Ada')

  const another = await aPlainPage()
  await another.goto(link)
  expect(another.text('h1')).toBe('This link no longer works')
})

it('signs someone new in by the code, and returns to the page that they asked for', async () => {
  const [page, email] = [await aPlainPage(), freshAddress('ada')]
  await page.goto('/sign-in?to=/settings')
  page.fill('Email', email)
  await page.press('Email me a link')

  page.fill('Code', codeIn(await awaitMail(page.request, email, /Sign in/)))
  await page.press('Sign in')
  page.fill('Your name', 'Ada')
  await page.press('Sign in')

  expect(new URL(page.url).pathname).toBe('/settings')
})
