import { expect, it } from 'vitest'
import { paths } from '#lib/paths'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { query } from '#tests/support/database/dump'
import { freshAddress } from '#tests/support/sites/site'

async function openNewSubscriber(email: string): Promise<PlainPage> {
  const [person] = await query<{ id: string }>(
    `WITH subscribed AS (
       INSERT INTO "Subscription" (id, email, source, "askedAt", "confirmedAt", "confirmedFrom")
       VALUES (gen_random_uuid(), $1, 'home', now(), now(), '192.0.2.7'))
     INSERT INTO "Person" (id, email, name) VALUES (gen_random_uuid(), $1, 'Trent') RETURNING id`,
    email,
  )
  const page = await aPlainPage('organizer')
  await page.goto(paths.organizePerson(person?.id ?? ''))
  return page
}

it('says that Block pauses a subscription, and that Unblock resumes it', async () => {
  const page = await openNewSubscriber(freshAddress('trent'))
  expect(page.source).toContain('Their subscription pauses until you unblock them.')

  await page.confirm('Block this person')

  for (const words of ['Paused by the block', '192.0.2.7', 'Their subscription resumes'])
    expect(page.text()).toContain(words)

  await page.press('Unblock this person')

  expect(page.text()).toContain('192.0.2.7')
  expect(page.source).not.toContain('Paused by the block')
  await page.confirm('Remove subscriber')
})

it('unblocks an erased person by their address, under Blocked and after a search for it', async () => {
  const email = freshAddress('trent')
  const page = await openNewSubscriber(email)
  await page.confirm('Block this person')
  expect(page.text()).toContain('Their email address stays blocked.')
  await page.follow('Erase their data')
  page.fill('Type their email address to confirm', email)
  await page.press('Erase their data')

  await page.goto(paths.organizePeople({ q: email }))
  expect(page.text()).toContain('still blocked')
  await page.goto(paths.organizePeople({ show: 'removed' }))
  page.fill('Email address to unblock', `x${email}`)
  await page.press('Unblock')
  expect(page.text()).toContain('That email address isn’t blocked. Check it for a typo.')

  page.fill('Email address to unblock', email)
  await page.press('Unblock')
  expect(page.text()).toContain('Unblocked.')
})

it('says on the privacy page that a block outlasts the erasure', async () => {
  const page = await aPlainPage()
  await page.goto(paths.privacy())

  expect(page.text()).toContain('the code also keeps your address blocked, until an organizer lifts that')
})
