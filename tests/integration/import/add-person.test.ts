import { expect, it } from 'vitest'
import { addPerson } from '#domains/import/people/commands-add-person'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { queued } from '#tests/integration/support/mails'
import { aMember, aPerson, codeOf, valued } from '#tests/support/community/factories'

const noor = { name: 'Noor, “No” <李>', email: 'noor@example.org', consent: 'agreed', source: 'A chat' } as const

it('subscribes someone who agreed, without an email, and leaves accounts as they are', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  const accounts = await db().person.findMany()
  for (const { email } of [noor, mia]) valued(await addPerson(olga, { ...noor, email }))
  const saved = { name: noor.name, source: 'import', importedFrom: 'A chat', endedAt: null }
  expect(await db().subscription.findMany()).toMatchObject([saved, saved])
  expect(await db().person.findMany()).toEqual(accounts)
  expect(await queued()).toEqual([])
})

it('asks once, with a message, and subscribes no one yet', async () => {
  const olga = await aMember('Olga', 'organizer')
  const ask = async (message?: string) => codeOf(await addPerson(olga, { ...noor, consent: 'ask', message }))
  expect(await ask()).toBe('consent-needed')
  expect((await Promise.all([ask('Hi'), ask('Hi')])).sort()).toEqual(['asked', 'ok'])
  expect(await queued()).toEqual([`subscriber-asked ${noor.email}`])
  expect(await db().subscription.count()).toBe(0)
})

it('adds no one who unsubscribed, is blocked or deleted their data', async () => {
  const [olga, unsubscribed] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  valued(await setOwnSubscription(unsubscribed, 'off'))
  const blocked = await aPerson('Gone', { removedAt: new Date() })
  const retired = await db().person.delete({ where: { id: (await aPerson('Bo')).id } })
  for (const [code, { email }] of Object.entries({ unsubscribed, blocked, retired }))
    for (const consent of ['agreed', 'ask'] as const)
      expect(codeOf(await addPerson(olga, { ...noor, email, consent, message: 'Hi' }))).toBe(code)
  expect(await db().subscription.count({ where: { endedAt: null } })).toBe(0)
  expect(await queued()).toEqual([])
})
