import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { POST as postJoin } from '#app/api/join/[token]/route'
import { POST as postRsvp } from '#app/api/rsvps/[token]/route'
import { getPersonalCalendarFeed } from '#domains/events/calendar/feeds'
import { db } from '#lib/db/client'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'
import { setClock } from '#tests/season/clock'

// Links that 0.7.0 made on a site for members only. tests/fixtures/releases/README.md says whose they are.

const { tokens } = JSON.parse(readFileSync('tests/fixtures/releases/0.7.0.links.json', 'utf8'))

beforeEach(() => openReleasedSite('0.7.0'))

it('lets a member’s links show their calendar, open the call and cancel, and signs no one in', async () => {
  await setClock(Date.parse('2099-01-09T01:55Z'))
  const browser = new Browser()

  expect(await getPersonalCalendarFeed(tokens.gailCalendar)).toContain('Staff table')
  expect(await browser.call(postJoin, { token: tokens.gailJoin }, {})).toEqual({ to: 'https://meet.example.org/chat' })

  await browser.call(postRsvp, { token: tokens.gailRsvp }, { action: 'cancel' })
  expect(await db().rsvp.findMany({ where: { event: { title: 'Staff table' } } })).toMatchObject([
    { status: 'cancelled' },
  ])
  expect(browser.cookie).not.toContain('-session=')
})
