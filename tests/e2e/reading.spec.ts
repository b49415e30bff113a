import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/support/browser'
import { aMeeting, siteDatabase } from '#tests/support/dump'
import { axeFindings, sidewaysFindings } from '#tests/support/looks'
import { insertion, rowsOf } from '#tests/support/rows'
import { signInByApi } from '#tests/support/site'

const id = newId()
const url = `https://example.org/${id}`
const markdown = `## Retry storms

*5 votes, 10 minutes*

> Why 27 requests?

- Decision: No retries in the proxy.
- [x] Count the layers
- ${url}#jitter

### Takeaways

- Retry in one layer only.

## Not reached

- Gossip (0 votes)`

test('typed notes start with their takeaways, show known links as entries, and print', async ({ page, request }) => {
  const times = { startsAt: new Date('2022-04-15T01:00Z'), endsAt: new Date('2022-04-15T02:00Z') }
  const event = await aMeeting('Retries', { date: '2022-04-14', ...times })
  await signInByApi(request, 'organizer')
  for (const data of [{ action: 'begin' }, { action: 'publish', revision: 0, markdown }])
    await expect(await request.post(`/api/organize/events/${event.id}/notes`, { data })).toBeOK()
  const paper = { id, slug: id, title: 'On jitter', kind: 'paper', line: '', url }
  await rowsOf(await siteDatabase(), ...insertion('Resource', paper))

  await page.setViewportSize({ width: 320, height: 664 })
  await page.goto(`/notes/${event.slug}`)
  const notes = page.getByRole('article')
  await expect(notes.getByRole('heading', { level: 2 })).toHaveText([
    'If you read nothing else',
    'Retry storms',
    'Not reached',
  ])
  await expect(notes.getByRole('heading', { level: 3 })).toHaveText(['Takeaways'])
  await expect(page.getByRole('main').locator('img').first()).toBeInViewport()
  await expect(notes).not.toContainText('0 votes')
  await expect(notes.getByRole('link', { name: 'example.org' })).toHaveAttribute('href', `${url}#jitter`)
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
  await notes.getByRole('link', { name: 'Retry in one layer only.' }).click()
  await expect(page.locator(':target')).toHaveText('Retry storms')

  await page.emulateMedia({ media: 'print' })
  await expect(notes.getByText('Why 27 requests?')).toBeVisible()
  await expect(page.getByRole('link', { name: /^(?:Notes|Propose again|See the next event)/ })).toHaveCount(0)
  await expect(notes.locator('section').last()).toHaveCSS('break-inside', 'auto')
  await page.emulateMedia({ media: 'screen' })

  const back = page.getByRole('main').locator('header').getByRole('link')
  await notes.getByRole('link', { name: 'Retry storms', exact: true }).click()
  await expect(back).toHaveText(['Notes', 'Retries'])
  await page.getByRole('link', { name: 'On jitter' }).click()
  await expect(back).toHaveText(['Library', 'Papers'])
  await rowsOf(await siteDatabase(), 'DELETE FROM "Resource" WHERE "id" = $1', [id])
})
