import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { POST as postStopSeries } from '#app/api/stop-series/[token]/route'
import { db } from '#lib/db/client'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'

// Unsubscribe links that 0.10.0 put into invitations. tests/fixtures/releases/README.md says whose they are.

const { tokens } = JSON.parse(readFileSync('tests/fixtures/releases/0.10.0.links.json', 'utf8'))

beforeEach(() => openReleasedSite('0.10.0'))

const seriesCalled = (name: string) =>
  db().series.findFirstOrThrow({
    where: { title: { startsWith: name } },
    include: { stoppedBy: true, regulars: { include: { person: true } } },
  })

it('stops another series for a subscriber without an account', async () => {
  const { id: seriesId } = await seriesCalled('Twice a month')

  await new Browser().call(postStopSeries, { token: tokens.sueUnsubscribe }, { seriesId, action: 'stop' })

  expect(await seriesCalled('Twice a month')).toMatchObject({ stoppedBy: [{ email: 'sue@example.org' }] })
})

it('makes someone a regular again with Undo, and signs no one in', async () => {
  const { id: seriesId } = await seriesCalled('Monday table')
  const browser = new Browser()

  await browser.call(postStopSeries, { token: tokens.regUnsubscribe }, { seriesId, action: 'undo' })

  expect(await seriesCalled('Monday table')).toMatchObject({
    stoppedBy: [{ email: 'sue@example.org' }],
    regulars: [{ person: { name: 'Reg' } }],
  })
  expect(browser.cookie).not.toContain('-session=')
})
