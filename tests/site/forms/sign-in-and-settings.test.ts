import { expect, it } from 'vitest'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { codeIn } from '#tests/support/browser/guest'
import { awaitMail, freshAddress, linkTo, signInByMail } from '#tests/support/sites/site'

async function askForLink(page: PlainPage, email: string): Promise<void> {
  page.fill('Email', email)
  await page.press('Email me a link')
}

async function nameInSettings(page: PlainPage): Promise<string> {
  await page.goto('/settings')
  return page.field('Name').value
}

it('signs a new person in by link, after a wrong address and a blank name, and out again', async () => {
  const email = freshAddress('plain')
  const page = await aPlainPage()
  await page.goto('/sign-in')
  await askForLink(page, 'plain@example')
  expect(page.field('Email').value).toBe('plain@example')
  expect(page.field('Email').getAttribute('aria-invalid')).toBe('true')

  await askForLink(page, email)
  expect(page.url).toContain('/sign-in/code')
  await page.goto(linkTo(await awaitMail(page.request, email, /Sign in/), '/sign-in/link/'))
  page.fill('Your name', ' ')
  await page.press('Sign in on this device')
  expect(page.findAll('[role=alert][autofocus]')).toHaveLength(1)

  page.fill('Your name', 'Ada Plain')
  await page.press('Sign in on this device')
  expect(await nameInSettings(page)).toBe('Ada Plain')

  await page.press('Sign out', page.find('.account'))
  expect(page.findAll('.site-header a', 'Sign in')).not.toEqual([])
})

it('signs a known person in by code, after a wrong one', async () => {
  const email = freshAddress('plain')
  const { request: otherDevice } = await aPlainPage()
  await signInByMail(otherDevice, email, 'Ada Plain')
  const earlier = await awaitMail(otherDevice, email, /Sign in/)

  const page = await aPlainPage()
  await page.goto('/sign-in')
  await askForLink(page, email)
  const newest = () => awaitMail(page.request, email, /Sign in/)
  await expect.poll(async () => (await newest()).id).not.toBe(earlier.id)
  const code = codeIn(await newest())

  page.fill('Code', code === '000000' ? '000001' : '000000')
  await page.press('Sign in')
  expect(page.text()).toContain('4 tries left.')

  page.fill('Code', code)
  await page.press('Sign in')
  expect(await nameInSettings(page)).toBe('Ada Plain')
})

it('saves a time zone in the settings', async () => {
  const page = await aPlainPage()
  await signInByMail(page.request, freshAddress('pat'), 'Pat')
  await page.goto('/settings')

  page.fill('Time zone', 'Europe/Berlin')
  await page.press(/^Save$/)

  expect(page.text()).toContain('Saved.')
  expect(page.field('Time zone').value).toBe('Europe/Berlin')
})
