import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { findings } from '#tests/e2e/support/screen'
import { aResource, removeResource } from '#tests/support/sites/library'
import { publishedNotes, signInAsNoteTaker } from '#tests/support/sites/notes'
import { signInByApi } from '#tests/support/sites/site'

const url = `https://example.org/${newId()}`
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

test('typed notes lead with each takeaway, keep their anchors, link to the library, and print', async ({
  page,
  request,
}) => {
  await signInByApi(request, 'organizer')
  const event = await publishedNotes(request, 'Retries', markdown)
  const paperId = await aResource({ title: 'On jitter', kind: 'paper', url })

  await page.setViewportSize({ width: 320, height: 664 })
  await page.goto(`/events/${event.slug}?from=mail#h-takeaways`)
  await expect(page).toHaveURL(`/notes/${event.slug}?from=mail#h-takeaways`)
  await expect(page.locator(':target').locator('..')).toContainText('Retry in one layer only.')

  const notes = page.getByRole('article')
  await expect(notes.getByRole('heading', { level: 2 })).toHaveText(['Retry storms', 'Not reached'])
  await expect(notes.getByRole('heading', { level: 3, name: /^(?!Before|Later)/ })).toHaveText([
    'Takeaways',
    'Decided',
    'Done',
  ])
  await expect(page.getByText('Retry in one layer only.', { exact: true })).toHaveCount(1)
  await expect(page.locator('.notes-page img')).toBeHidden()
  await expect(notes).not.toContainText('0 votes')
  await expect(notes.getByRole('link', { name: 'On jitter', exact: true })).toHaveAttribute('href', `${url}#jitter`)
  expect(await findings(page)).toEqual([])

  await test.step('the narrowest phone has search in the header', async () => {
    await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }))
    await expect(page.getByRole('banner').getByRole('link', { name: 'Search' })).toBeInViewport({ ratio: 1 })
  })

  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(page.locator('.notes-page img')).toBeVisible()
  await page.getByRole('navigation', { name: 'Topics' }).getByRole('link', { name: 'Retry storms 10 min' }).click()
  await expect(page.locator(':target')).toHaveText('Retry storms')

  await page.emulateMedia({ media: 'print' })
  await expect(notes.getByText('Why 27 requests?')).toBeVisible()
  await expect(page.getByRole('link', { name: /^(?:Notes|Earlier notes|Later notes|In our library)/ })).toHaveCount(0)
  await expect(notes.locator('section').last()).toHaveCSS('break-inside', 'auto')
  await page.emulateMedia({ media: 'screen' })

  const back = page.getByRole('main').locator('header').getByRole('link')
  await notes.getByRole('link', { name: 'Retry storms', exact: true }).click()
  await expect(back).toHaveText(['Notes', 'Retries'])
  await page.getByRole('link', { name: 'In our library: On jitter' }).click()
  await expect(back).toHaveText(['Library', 'Papers'])
  await removeResource('id', paperId)
})

test('a note-taker shows their name on the page of a past meeting, and stays there', async ({ page, request }) => {
  await signInByApi(request, 'organizer')
  const event = await publishedNotes(request, 'Roles', 'We talked.')
  await signInAsNoteTaker(page.request, event.id, 'Noor Haddad')

  await page.goto(`/events/${event.slug}#roles`)
  await page.getByRole('button', { name: 'Show my name' }).click()
  await expect(page.locator('#roles')).toContainText('Noor Haddad')
  await expect(page).toHaveURL(`/notes/${event.slug}#roles`)
})
