import { request as programs } from '@playwright/test'
import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { fakeTimeEnv, findLibfaketime } from '#tests/commands/testing/clock'
import { moveDate } from '#tests/own-sites/support/moved-date'
import { awaitConfirmLink, awaitSeatMail } from '#tests/support/browser/guest'
import { meetingRow } from '#tests/support/community/meeting'
import { insertion } from '#tests/support/database/rows'
import { needs } from '#tests/support/runner/needs'
import { OwnSite } from '#tests/support/sites/own-site'
import { freshAddress, monthlyMeeting } from '#tests/support/sites/site'

// A site, its database and its clients on dates that often cause bugs. `npm test -- --date 2027-01-31` runs everything on
// any other day.

const library = await findLibfaketime()
const timeZone = 'America/Los_Angeles'
const day = 86_400_000

/**
 * In chronological order, because the site keeps its data. Clock changes and the end of the year are a few seconds ahead.
 */
const moments = [
  ['January 31', '2027-01-31T12:00:00-08:00'],
  ['the day after an event', '2027-02-12T12:00:00-08:00'],
  ['the night in which clocks go forward', '2027-03-14T01:59:55-08:00'],
  ['the night in which clocks go back', '2027-11-07T01:59:55-07:00'],
  ["New Year's Eve", '2027-12-31T23:59:55-08:00'],
  ['February 29', '2028-02-29T12:00:00-08:00'],
] as const

describe('the sample community', needs('the package faketime', library), () => {
  let site: OwnSite | undefined
  let moveBack: () => void = () => undefined
  afterEach(() => moveBack())
  afterAll(() => site?.remove())

  it.each(moments)('has an upcoming event with RSVPs on %s', async (_name, moment) => {
    await site?.stop()
    // A site that stops waits only briefly for its database, which must not keep the last date.
    await (await site?.database())?.stop()
    const clocks = fakeTimeEnv(library ?? '', new Date(moment))
    moveBack = moveDate(new Date(moment))
    if (site) await site.start(clocks)
    else site = await OwnSite.start('dates', () => clocks)
    const request = await programs.newContext({ baseURL: site.url })

    const [clock] = await site.rows<{ now: Date }>('SELECT clock_timestamp() AS now')
    const { now } = (await (await request.get('/api/time')).json()) as { now: number }
    for (const told of [Number(clock?.now), now]) expect(Math.abs(told - Date.now())).toBeLessThan(day / 24)

    // A canceled event that is earlier than the sample's.
    const soon = { startsAt: new Date(Date.now() + day), endsAt: new Date(Date.now() + 2 * day) }
    await site.rows(...statement(insertion('Event', meetingRow({ ...soon, status: 'cancelled' }))))
    const { slug, startsAt } = await monthlyMeeting(request)
    const start = new Date(startsAt)
    expect(start.getTime()).toBeGreaterThan(Date.now() + day - 60_000)
    expect(start.toLocaleDateString('en', { timeZone, weekday: 'long' })).toBe('Thursday')
    expect(start.toLocaleTimeString('en-GB', { timeZone })).toBe('18:00:00')

    const email = freshAddress('dates')
    expect((await request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Dee', email } })).status()).toBe(202)
    const link = await awaitConfirmLink(request, email)
    const token = new URL(link).pathname.split('/').at(-1)
    const confirmed = await request.post(`/api/rsvps/${token}`, { data: { action: 'confirm', name: 'Dee' } })
    expect(confirmed.status()).toBe(200)
    await awaitSeatMail(request, email)
    await request.dispose()
  })
})

function statement([text, values]: ReturnType<typeof insertion>): [string, ...unknown[]] {
  return [text, ...values]
}
