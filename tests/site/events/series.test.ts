import { expect, it } from 'vitest'
import { paths } from '#lib/paths'
import { flip, hrefOf, isFolded, isOn } from '#tests/site/support/page-parts'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { guestWords } from '#tests/support/browser/guest'
import { textOf } from '#tests/support/html'
import { aGuest, aSeries, uniqueTitle } from '#tests/support/sites/event-scenes'
import { freshAddress, readEvent, signInByMail } from '#tests/support/sites/site'

const datesOf = (page: PlainPage) => page.find('table', 'Upcoming dates')
const countInDates = (page: PlainPage, words: string) => textOf(datesOf(page)).split(words).length - 1

/** An organizer has opened a series with events on January 9, February 13 and March 13, 2098. */
async function anOpenSeries() {
  const [page, name] = [await aPlainPage('organizer'), uniqueTitle('Tea')]
  const series = await aSeries(page.request, name)

  await page.goto(paths.organizeSeries(series.id))
  return { page, name, ...series }
}

it('shows the dates of a new series before it saves them, again after a change, and publishes its drafts', async () => {
  const [page, name] = [await aPlainPage('organizer'), uniqueTitle('Tea')]
  await page.goto('/organize/events')
  await page.goto(hrefOf(page, 'New series'))
  page.fill('Title', `${name} #1`)
  page.select('Repeats', 'Monthly, on the second…')
  page.select('Day', 'Thursday')
  page.fill('From', '2098-01-01')
  page.fill('Start', '18:00')
  page.fill('End', '19:00')
  page.fill('Time zone', 'America/Los_Angeles')
  page.select('Format', 'Online')
  page.select('New events', 'Save them as drafts')
  await page.press('Preview dates')
  expect(page.text()).toContain('Thursday, January 9, 2098')
  expect(page.field('Title').value).toBe(`${name} #1`)

  page.select('Day', 'Friday')
  await page.press('Create series')
  expect(page.text()).toContain('Friday, January 10, 2098')

  await page.press('Create series')
  expect(page.text()).toContain('Series created.')
  expect(page.findAll('a', `${name} #3`, datesOf(page))).toHaveLength(1)

  await page.press('Publish all 3')
  expect(countInDates(page, 'Published')).toBe(3)
})

it('skips a date, and restores it', async () => {
  const { page } = await anOpenSeries()

  await page.press('Skip February 13, 2098')
  expect(page.text()).toContain('There’s no event on that date.')

  await page.press('Restore Thursday, February 13, 2098')
  expect(page.text()).toContain('The event is back.')
})

it('previews a new time, and then gives it to all events', async () => {
  const { page } = await anOpenSeries()

  page.fill('Start', '17:30')
  await page.press('Preview changes')
  expect(page.text()).toContain('3 events change. No one gets an email.')

  await page.press('Save series')
  expect(page.text()).toContain('Series saved.')
  expect(countInDates(page, '5:30 PM')).toBe(3)
})

it('previews a break, takes it, and goes on without it', async () => {
  const { page } = await anOpenSeries()
  const fold = () => page.find('details', /^Take a break/)

  page.fill('From', '2098-02-01', fold())
  page.fill('Back on', '2098-03-01')
  await page.press('Take a break')
  expect(textOf(fold())).toContain('It skips February 13.')
  expect(isFolded(fold())).toBe(false)

  await page.press('Take a break')
  expect(page.text('tr', 'Feb 13, 2098, 6:00')).toContain('Skipped')
  expect(countInDates(page, 'Published'), 'with a later event in its place').toBe(3)

  await page.press('Resume')
  expect(page.text('tr', 'Feb 13, 2098, 6:00')).toContain('Published')
  expect(countInDates(page, 'Published')).toBe(4)
})

it('says what the end of a series cancels, ends it, and deletes it', async () => {
  const { page } = await anOpenSeries()

  page.fill('Last day', '2098-01-31')
  page.fill('Reason', 'We’re taking a break.')
  await page.press('Continue')
  expect(page.text('li', 'These events are canceled:')).toContain('February 13, 2098')

  await page.press('End series')
  expect(page.text()).toContain('until Friday, January 31, 2098')
  expect(countInDates(page, 'Canceled')).toBe(2)

  await page.confirm('Delete series')
  expect(page.text()).toContain('Deleted.')
})

it('counts a member in for the other events of a series, until they stop that in Settings', async () => {
  const [page, name] = [await aPlainPage(), uniqueTitle('Regulars')]
  const { events } = await aSeries((await aPlainPage('organizer')).request, name)
  const [first = '', , third = ''] = events.map(({ slug }) => slug)
  const countedIn = `Count me in by default for ${name}`
  await signInByMail(page.request, freshAddress('regular'), 'Ren')

  await page.goto(`/events/${first}`)
  page.check('Count me in by default')
  await page.press(guestWords.saveSeat)
  expect(page.text()).toContain('You’re counted in for every event of this series.')
  await expect.poll(async () => (await readEvent(page.request, third)).going).toBe(1)
  await page.goto(`/events/${third}`)
  expect(page.text()).toContain(guestWords.seatSaved)

  await page.follow('Change that')
  expect(isOn(page, countedIn)).toBe(true)
  await page.press(`Stop emails about ${name}`)
  expect(isOn(page, countedIn)).toBe(false)
  await page.press('Undo', page.find('form', `You stopped emails about ${name}`))
  expect(isOn(page, countedIn)).toBe(true)
  expect(await flip(page, countedIn)).toBe(false)
})

it('says what a series’ new time means for a guest far away', async () => {
  const [page, name] = [await aPlainPage('organizer'), uniqueTitle('Far away')]
  const { events } = await aSeries(page.request, name)
  for (const event of events.slice(0, 1)) await aGuest(event, 'Lena', { timeZone: 'Asia/Tokyo' })
  await page.goto('/organize/events')
  await page.follow(name)

  page.fill('Start', '05:00')
  page.fill('End', '06:00')
  await page.press('Preview changes')

  expect(page.text()).toMatch(/When that is for your guests:.* in Tokyo for 1 guest\./)
})
