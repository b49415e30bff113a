import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { POST as postStillMeeting } from '#app/api/still-meeting/[token]/route'
import { db } from '#lib/db/client'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'

// Links that 0.9.0 put into the email “Are you still meeting?”. tests/fixtures/releases/README.md says whose they are.

const { tokens } = JSON.parse(readFileSync('tests/fixtures/releases/0.9.0.links.json', 'utf8'))

beforeEach(() => openReleasedSite('0.9.0'))

const askedSeries = () => db().series.findFirstOrThrow({ where: { title: 'Empty chairs' } })

it('lets a quiet series carry on with an organizer’s link, and signs no one in', async () => {
  const browser = new Browser()

  await browser.call(postStillMeeting, { token: tokens.inesStillMeeting }, { answer: 'carry-on' })

  expect(await askedSeries()).toMatchObject({ quietSince: null, breakSince: null })
  expect(await db().event.count({ where: { title: 'Empty chairs', startsAt: { gt: new Date() } } })).toBe(3)
  expect(browser.cookie).not.toContain('-session=')
})

it('refuses the link of someone who has stepped down since', async () => {
  const response = await new Browser().send(
    postStillMeeting,
    { token: tokens.olgaStillMeeting },
    { answer: 'carry-on' },
  )

  expect(response.status).toBe(404)
  expect(await askedSeries()).toMatchObject({ quietSince: expect.any(Date) })
})
