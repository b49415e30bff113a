import { request as programs } from '@playwright/test'
import { expect, it, onTestFinished } from 'vitest'
import { fakeTimeEnv, findLibfaketime } from '#tests/commands/testing/clock'
import { moveDate } from '#tests/own-sites/support/moved-date'
import { awaitConfirmLink, awaitSeatMail } from '#tests/support/browser/guest'
import { meetingRow } from '#tests/support/community/meeting'
import { insertion } from '#tests/support/database/rows'
import { needs } from '#tests/support/runner/needs'
import { OwnSite } from '#tests/support/sites/own-site'
import { copyMigrated } from '#tests/support/sites/seeded-folder'
import { freshAddress, monthlyMeeting } from '#tests/support/sites/site'

// A site, its database and its clients on another date. tests/integration/sample/awkward-dates.test.ts has more dates, and
// `npm test -- --date 2027-01-31` runs everything on any other day.

const library = await findLibfaketime()
const day = 86_400_000

/** The clocks of the sample community go back a few seconds later. */
const moment = new Date('2027-11-07T01:59:55-07:00')

it(
  'takes an RSVP for the sample’s next event while clocks go back',
  needs('the package faketime', library),
  async () => {
    const site = await OwnSite.prepare('dates')
    onTestFinished(() => site.remove())
    await copyMigrated(site.folder)
    const clocks = fakeTimeEnv(library ?? '', moment)
    onTestFinished(moveDate(moment))
    await site.start(clocks)
    await using request = await programs.newContext({ baseURL: site.url })

    const [clock] = await site.rows<{ now: Date }>('SELECT clock_timestamp() AS now')
    const { now } = (await (await request.get('/api/time')).json()) as { now: number }
    for (const told of [Number(clock?.now), now]) expect(Math.abs(told - Date.now())).toBeLessThan(day / 24)

    // A canceled event that is earlier than the sample's.
    const soon = { startsAt: new Date(Date.now() + day), endsAt: new Date(Date.now() + 2 * day) }
    const [text, values] = insertion('Event', meetingRow({ ...soon, status: 'cancelled' }))
    await site.rows(text, ...values)
    const { slug, startsAt } = await monthlyMeeting(request)
    expect(+new Date(startsAt)).toBeGreaterThan(Date.now() + day)
    const timeZone = 'America/Los_Angeles'
    expect(new Date(startsAt).toLocaleString('en-GB', { timeZone, weekday: 'long' })).toBe('Thursday')
    expect(new Date(startsAt).toLocaleTimeString('en-GB', { timeZone })).toBe('18:00:00')

    const email = freshAddress('dates')
    expect((await request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Dee', email } })).status()).toBe(202)
    const link = await awaitConfirmLink(request, email)
    const token = new URL(link).pathname.split('/').at(-1)
    const confirmed = await request.post(`/api/rsvps/${token}`, { data: { action: 'confirm', name: 'Dee' } })
    expect(confirmed.status()).toBe(200)
    await awaitSeatMail(request, email)
  },
)
