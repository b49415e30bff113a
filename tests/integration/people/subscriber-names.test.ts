import { expect, it } from 'vitest'
import { getSubscribersCsv } from '#domains/export/queries'
import { saveProfile } from '#domains/people/commands'
import { applySubscriptionLinkAction, requestSubscription } from '#domains/people/subscriptions/commands'
import { getSubscribers } from '#domains/people/subscriptions/queries'
import { db } from '#lib/db/client'
import { asText, exported } from '#tests/integration/support/community'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, aPerson, valued } from '#tests/support/community/factories'

async function imported(mailbox: string, name: string) {
  const { id } = await aSubscriber(mailbox)
  return db().subscription.update({ where: { id }, data: { name, source: 'import', importedFrom: 'Our form' } })
}

it('lists, finds and exports subscribers by the name of their account, if it has one', async () => {
  const olga = await aMember('Olga', 'organizer')
  await imported('ana', 'Formerly Known')
  await imported('bo', 'Bo Neil')
  await aPerson('Bo', { name: '' })
  valued(await saveProfile(await aMember('Ana'), { name: 'Robin Lima' }))
  const found = async (search: string) =>
    valued(await getSubscribers(olga, { search, show: 'subscribed', page: 1 })).subscribers.map(({ name }) => name)
  expect(await found('')).toEqual(['Bo Neil', 'Robin Lima'])
  expect([await found('robin'), await found('formerly'), await found('%')]).toEqual([['Robin Lima'], [], []])
  const files = asText(await exported())
  for (const text of [valued(await getSubscribersCsv(olga)), files['private/subscribers.csv']])
    expect(text).toMatch(/^(?=.*Robin Lima)(?=.*Bo Neil)/s)
  expect(JSON.stringify(files)).not.toContain('Formerly Known')
})

it('keeps the name of an imported subscriber who also fills in the form', async () => {
  const { email } = await imported('ana', 'Ana Lima')
  valued(await requestSubscription({ email }))
  await deliver()
  valued(await applySubscriptionLinkAction(tokenIn((await mailbox(email))[0], 'subscribe'), 'confirm'))
  expect(await db().subscription.findMany()).toMatchObject([{ name: 'Ana Lima', source: 'api' }])
})
