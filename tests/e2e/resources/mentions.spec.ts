import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { findings } from '#tests/e2e/support/screen'
import { aMeeting, cancelMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { signInByApi } from '#tests/support/sites/site'

// Runs alone, because its event is the next one for the whole site.

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true })

const url = 'https://example.org/papers/slow-queues'
const notes = `## Warm-up

Nothing much.

## Queues that never drain

- Someone recommended [a paper](${url}?utm_source=chat).

### Takeaways

- Shed load early.`

test('on a phone, a paper leads to its discussion, and from there onto the next board', async ({ page, request }) => {
  const times = { startsAt: new Date('2024-04-12T01:00Z'), endsAt: new Date('2024-04-12T02:00Z') }
  const spring = await aMeeting('Spring chat', { date: '2024-04-11', ...times })
  const next = await aMeeting('The next chat', { startsAt: new Date(0) })
  await signInByApi(request, 'organizer')
  for (const data of [{ action: 'begin' }, { action: 'publish', revision: 0, markdown: notes }])
    await expect(await request.post(`/api/organize/events/${spring.id}/notes`, { data })).toBeOK()
  const paper = {
    id: newId(),
    slug: 'slow-queues',
    title: 'On slow queues',
    kind: 'paper',
    line: 'Why they grow.',
    url,
  }
  await rowsOf(await siteDatabase(), ...insertion('Resource', paper))

  try {
    await page.goto('/resources/item/slow-queues')
    await expect(page.locator('#mentions')).toContainText('April 11, 2024')
    await expect(page.locator('#mentions')).toContainText('Someone recommended a paper.')
    expect(await findings(page)).toEqual([])
    await page.getByRole('link', { name: 'Queues that never drain' }).tap()

    await expect(page.getByRole('heading', { level: 1, name: 'Queues that never drain' })).toBeVisible()
    await expect(page.getByText('Shed load early.')).toBeVisible()
    await expect(page.getByText('Nothing much.')).toHaveCount(0)
    await page.getByRole('link', { name: 'Propose it again' }).tap()

    await page.waitForURL(new RegExp(`/events/${next.slug}/board`))
    await expect(page.getByLabel('What should we talk about?')).toHaveValue('Queues that never drain')
    await page.getByRole('button', { name: 'Propose', exact: true }).tap()
    const dialog = page.getByRole('dialog', { name: 'Join to take part' })
    await dialog.getByLabel('Your name').fill('Rea')
    await dialog.getByRole('button', { name: 'Join' }).tap()
    await expect
      .poll(async () => (await request.get(`/api/boards/${next.id}`)).json())
      .toMatchObject({ topics: [{ title: 'Queues that never drain' }] })

    const reads = `UPDATE "Event" SET "readingResourceId" = $1, "readingPart" = 'Section 2' WHERE id = $2`
    await rowsOf(await siteDatabase(), reads, [paper.id, next.id])
    await page.goto('/resources/item/slow-queues')
    await page.getByRole('region', { name: 'Read together' }).getByRole('link', { name: 'Section 2' }).tap()
    await expect(page.getByText('Read before: Section 2')).toBeVisible()

    await page.goto(`/events/${next.slug}/board`)
    const bringUp = page.getByRole('button', { name: 'Bring it up: On slow queues: Section 2' })
    await bringUp.tap()
    await expect(bringUp).toBeHidden()
    await expect
      .poll(async () => (await request.get(`/api/boards/${next.id}`)).json())
      .toMatchObject({ topics: [{}, { title: 'On slow queues: Section 2' }] })
  } finally {
    await cancelMeeting(next.id)
  }
})
