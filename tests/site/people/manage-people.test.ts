import { expect, it } from 'vitest'
import { paths } from '#lib/paths'
import { aPlainPage } from '#tests/site/support/plain-page'
import { query } from '#tests/support/database/dump'
import { aSubscriber, uniqueTitle } from '#tests/support/sites/event-scenes'
import { awaitMail, freshAddress, signInByMail } from '#tests/support/sites/site'

it('lets an organizer add someone and remove them, after which only someone else can be asked', async () => {
  const [page, email, other] = [await aPlainPage('organizer'), freshAddress('added'), freshAddress('asked')]
  await page.goto(paths.organizePeople())
  await page.follow('Add someone')
  page.check('Yes, they agreed')
  page.fill('Their name', 'Zoë <b>李</b>')
  page.fill('Their email', email)
  await page.press('Add them')

  await page.follow(/./, page.find('tr', email))
  expect(page.text('h1')).toBe('Zoë <b>李</b>')
  expect(page.text()).toContain('Personal contact')
  await page.confirm('Remove subscriber')
  expect(page.text()).toContain('We keep nothing about them')

  await page.goto(paths.organizeAddPerson())
  page.fill('Their email', email)
  page.check('Ask them first')
  page.fill('Your message', 'We met on Thursday.')
  await page.press('Add them')
  expect(page.descriptionOf('Their email')).toContain('Only they can sign up again')

  page.fill('Their email', other)
  await page.press('Add them')
  expect((await awaitMail(page.request, other, /Want invitations/)).text).toContain('We met on Thursday.')
})

it('lets an organizer find a subscriber and make them an organizer, who steps down to delete the account', async () => {
  const [page, noor, name] = [await aPlainPage('organizer'), await aPlainPage(), uniqueTitle('Noor')]
  const email = await aSubscriber(name)
  await page.goto(paths.organizePeople({ q: name }))
  expect(page.text('tr', email)).toContain('Subscriber')

  await page.follow('Add an organizer')
  page.fill('Their email', email)
  await page.press('Make organizer')
  expect(page.text('tr', email)).toContain('Organizer')
  await awaitMail(page.request, email, /You’re an organizer now/)

  await signInByMail(noor.request, email, name)
  await noor.goto('/settings')
  expect(noor.text()).toContain('Lost your old mailbox?')
  expect(noor.findAll('input', 'I can’t open my old mailbox')).toHaveLength(0)

  await noor.goto('/settings/delete')
  await noor.follow('Step down')
  noor.field('Who takes over?').value = noor.findAll('option').at(-1)?.getAttribute('value') ?? ''
  // The form suggests the successor's, but other tests share these settings.
  const [site] = await query<{ hosts: string; contactEmail: string | null }>('SELECT hosts, "contactEmail" FROM "Site"')
  noor.fill('Hosted by', site?.hosts ?? '')
  noor.fill('Contact address', site?.contactEmail ?? '')
  await noor.press('Step down')

  noor.fill('Type your email address to confirm', email)
  await noor.press('Delete my account')
  expect(noor.text('h1')).toBe('Your account is deleted')
})
