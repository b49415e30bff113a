import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { uniqueTitle } from '#tests/support/sites/event-scenes'
import { signInAs, unfold } from '#tests/support/sites/site'

test.use({ viewport: { width: 1440, height: 900 } })

test.beforeEach(async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize/events/new')
  await page.getByLabel('Title').fill(uniqueTitle('One form'))
  // The form suggests the latest event's format, which is any other test's.
  await page.getByLabel('Format').selectOption('online')
  // The draft is kept once the page's scripts run.
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain('One form')
})

test('a new event repeats and asks questions, from one screen', async ({ page }) => {
  await expect(page.getByRole('button', { name: 'Save draft' })).toBeInViewport({ ratio: 1 })
  await page.getByLabel('Date').fill('2096-01-12')
  await unfold(page, 'Questions')
  await page.getByLabel('Question 1').fill('T-shirt size')
  await page.getByLabel('Type').first().selectOption('One of several')
  await page.getByLabel('Choices').first().fill('S\nM')
  await page.getByLabel('Required').first().check()
  await unfold(page, 'Repeat')
  await page.getByLabel('Repeats').selectOption('monthly')
  await page.getByLabel('New events').selectOption('false')
  await expect(page.getByText('Every month on the second Thursday')).toBeVisible()
  await page.getByRole('button', { name: 'Preview dates' }).click()
  await expect(page.getByText('February 9, 2096')).toBeVisible()
  await page.getByRole('button', { name: 'Create series' }).click()
  await expect(page.getByText('Series created.')).toBeVisible()
  const series = await page.request.get(new URL(page.url()).pathname.replace('organize', 'api'))
  expect(await series.json()).toMatchObject({ questions: 'T-shirt size :: S | M [required]', inviteDays: 14 })
})

test('End moves with Start, and keeps the length', async ({ page }) => {
  const [start, end] = [page.getByLabel('Start', { exact: true }), page.getByLabel('End', { exact: true })]
  const typeStart = async (keys: string) => {
    await page.getByLabel('Title').focus()
    await start.pressSequentially(keys)
  }
  const first = { start: await start.inputValue(), end: await end.inputValue() }
  await start.fill('09:00')
  await end.fill('10:30')
  await typeStart('1145A')
  await expect(end).toHaveValue('13:15')

  await start.clear()
  await typeStart('1115A')
  await expect(end).toHaveValue('12:45')
  await start.fill('23:30')
  await expect(end).toHaveValue('01:00')
  await expect(page.getByText(/^The next day/)).toBeVisible()

  // A restored draft has the End that was typed, and its length is kept from then on.
  await end.fill('23:50')
  await page.reload()
  await expect(page.getByText('We kept your unsaved changes.')).toBeVisible()
  await expect(end).toHaveValue('23:50')
  await start.fill('08:00')
  await expect(end).toHaveValue('08:20')

  // Discarding it brings back the first length.
  await page.getByRole('button', { name: 'Discard changes' }).click()
  await start.fill('03:00')
  await start.fill(first.start)
  await expect(end).toHaveValue(first.end)

  await end.clear()
  await start.fill('07:00')
  await expect(end).toHaveValue('')

  // Without a Start there is no length yet, so an End that is typed first stays.
  await start.clear()
  await end.fill('11:00')
  await typeStart('1030A')
  await expect(start).toHaveValue('10:30')
  await expect(end).toHaveValue('11:00')
  await typeStart('0900A')
  await expect(end).toHaveValue('09:30')
})

test('a copy of an event leaves the half-typed new one alone', async ({ page }) => {
  const [title, name] = [page.getByLabel('Title'), uniqueTitle('Copied')]

  await page.goto(paths.organizeEventCopy((await aMeeting(`${name} #4`)).id))
  await expect(title).toHaveValue(`${name} #5`)
  await page.getByLabel('Date').fill('2098-03-13')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByRole('heading', { name: `${name} #5` })).toBeVisible()

  await page.goto('/organize/events/new')
  await expect(title).toHaveValue(/^One form/)
})

test('the fields that are needed can be seen and read', async ({ page }) => {
  await test.step('the place, the link and the separate seats of a hybrid event', async () => {
    await page.setViewportSize({ width: 1280, height: 720 })
    await page.getByLabel('Format').selectOption('In person and online')
    for (const label of ['Place', 'Link to join'])
      expect((await page.getByLabel(label).boundingBox())?.width).toBeGreaterThan(250)

    await unfold(page, 'RSVPs')
    await page.getByLabel('Guests in person and online').selectOption('Have separate seats')
    await expect(page.getByLabel('Seats online')).toBeVisible()
  })

  await test.step('the time zone, at every width', async () => {
    const zone = page.getByLabel('Time zone')
    await zone.fill('America/Los_Angeles')
    for (const width of [320, 390, 640, 768, 1024, 1200, 1280, 1440]) {
      await page.setViewportSize({ width, height: 900 })
      expect(await zone.evaluate((field) => field.scrollWidth - field.clientWidth), `${width} px`).toBe(0)
    }
  })
})

test('a past event needs only a title and a date', async ({ page }) => {
  await page.getByLabel('Date').fill('2019-05-09')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByText('time not recorded')).toBeVisible()
})
