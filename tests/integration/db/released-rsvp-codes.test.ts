import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { POST as postCode } from '#app/api/events/[slug]/rsvps/code/route'
import { POST as postRsvp } from '#app/api/rsvps/[token]/route'
import { db } from '#lib/db/client'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'

// Codes that 0.13.0 put into the email “Confirm your RSVP”. tests/fixtures/releases/README.md says whose they are.

const { codes, cookies } = JSON.parse(readFileSync('tests/fixtures/releases/0.13.0.links.json', 'utf8'))
const event = { slug: '2099-01-15-six-digits' }

beforeEach(() => openReleasedSite('0.13.0'))

const rsvpsOfCody = () => db().rsvp.findMany({ where: { person: { email: 'cody@example.org' } } })

it('leads from a code to the link that confirms, and confirms nothing itself', async () => {
  const browser = new Browser(cookies.codyBrowser)

  const { token } = await browser.call(postCode, event, { code: codes.cody })
  expect(await rsvpsOfCody()).toEqual([])

  await browser.call(postRsvp, { token }, { action: 'confirm' })
  expect(await rsvpsOfCody()).toMatchObject([{ status: 'going' }])
})

it('still counts the earlier wrong codes', async () => {
  const browser = new Browser(cookies.codyBrowser)

  const statuses: number[] = []
  for (const code of ['000001', '000002', '000003'])
    statuses.push((await browser.send(postCode, event, { code })).status)

  expect(statuses).toEqual([422, 422, 409])
})

it('refuses a code whose tries were used up', async () => {
  const response = await new Browser(cookies.finnBrowser).send(postCode, event, { code: codes.finn })

  expect(await response.json()).toMatchObject({ code: 'code-ended' })
})
