import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { GET as getBoard } from '#app/api/boards/[boardId]/route'
import { POST as postRejoinSeries } from '#app/api/rejoin-series/[token]/route'
import { POST as postRsvpLink } from '#app/api/rsvps/[token]/route'
import { POST as postSubscriptionLink } from '#app/api/subscriptions/[token]/route'
import { POST as postSubscription } from '#app/api/subscriptions/route'
import { db } from '#lib/db/client'
import { Browser, openReleasedSite } from '#tests/integration/db/released-site'
import { postForm } from '#tests/integration/support/forms'
import { queued } from '#tests/integration/support/mails'

// Links, cookies and a form that 0.11.0 gave out. tests/fixtures/releases/README.md says whose they are.

const { tokens, cookies, oneMorePress } = JSON.parse(readFileSync('tests/fixtures/releases/0.11.0.links.json', 'utf8'))

beforeEach(() => openReleasedSite('0.11.0'))

async function regularsOf(title: string) {
  const regulars = await db().seriesRegular.findMany({ where: { series: { title } }, include: { person: true } })
  return regulars.map(({ person }) => person.name).sort()
}

async function voterWith(cookie: string) {
  const { id: boardId } = await db().event.findFirstOrThrow({ where: { title: 'Early votes' } })
  return (await new Browser(cookie).call(getBoard, { boardId })).me
}

it('lets a regular who had left rejoin, and signs no one in', async () => {
  const browser = new Browser()
  expect(await regularsOf('Two seats')).toEqual(['Bo'])

  await browser.call(postRejoinSeries, { token: tokens.anaRejoin }, {})

  expect(await regularsOf('Two seats')).toEqual(['Ana', 'Bo'])
  expect(browser.cookie).not.toContain('-session=')
})

it('makes someone who unsubscribed a regular again with Undo', async () => {
  expect(await regularsOf('Monday table')).toEqual([])

  await new Browser().call(postSubscriptionLink, { token: tokens.regUnsubscribe }, { action: 'undo' })

  expect(await regularsOf('Monday table')).toEqual(['Reg'])
})

it('gives no new votes to a guest whose votes have moved', async () => {
  expect(await voterWith(cookies.veraGuest)).toMatchObject({ votes: [], votesLeft: 0, votesMoved: true })
})

it('moves the vote of a guest who confirms in another browser', async () => {
  const { id: topicId } = await db().topic.findFirstOrThrow({ where: { title: 'Cold brew' } })
  expect(await voterWith(cookies.piaGuest)).toMatchObject({ votes: [topicId], votesLeft: 2 })

  await new Browser().call(postRsvpLink, { token: tokens.piaRsvp }, { action: 'confirm', moveVotes: true })

  expect(await voterWith(cookies.piaGuest)).toMatchObject({ votes: [], votesLeft: 0, votesMoved: true })
  expect(await db().vote.count({ where: { topicId } })).toBe(2)
})

it('accepts a form that waited for one more press', async () => {
  const answer = await postForm(postSubscription, oneMorePress)

  expect(answer.status).toBe(303)
  expect((await queued()).filter((mail) => mail.endsWith(' dot@example.org'))).toHaveLength(1)
})
