import { afterAll, describe, expect, it } from 'vitest'
import { objectionMs } from '#domains/people/account/rules-email-change'
import { requestSignIn } from '#domains/people/commands'
import { createSession } from '#domains/people/person/store'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { formatRetention, keptBackups, retentionRules } from '#domains/privacy/rules-retention'
import * as saved from '#lib/db/backup/save-and-rotate'
import { db, transaction } from '#lib/db/client'
import { saveFormDraft } from '#lib/http/form-drafts'
import {
  closeRateLimiters,
  limitBoardJoins,
  limitConductReports,
  limitEmailRequests,
  limitRejectedFormSaves,
} from '#lib/http/rate-limits'
import { newId } from '#lib/ids'
import { anEvent, aPerson, fromNow } from '#tests/support/community/factories'

afterAll(closeRateLimiters)

/** Creates a row of each kind whose retention period starts at `since`. */
const makers: Record<string, (since: Date, seconds: number) => Promise<unknown>> = {
  FormDraft: (since, seconds) =>
    db().formDraft.create({
      data: { id: newId(), browser: 'b', form: 'f', values: {}, failure: {}, expiresAt: after(since, seconds) },
    }),
  RateLimit: (since, seconds) =>
    db().rateLimit.create({ data: { key: newId(), points: 1, expire: BigInt(after(since, seconds).getTime()) } }),
  SignInRequest: (since) =>
    db().signInRequest.create({
      data: { id: newId(), email: 'x@example.org', browser: 'b', createdAt: since, expiresAt: since },
    }),
  AddressChange: async (since) => {
    const { id: personId } = await aPerson(`P${newId()}`)
    const row = { id: newId(), personId, sessionId: newId(), oldEmail: 'a@example.org', newEmail: 'b@example.org' }
    const agreed = { oldConfirmedAt: since, newConfirmedAt: since }
    return db().addressChange.create({ data: { ...row, ...agreed, createdAt: since, expiresAt: since } })
  },
  Session: async (since, seconds) => {
    const { id: personId } = await aPerson(`P${newId()}`)
    return db().session.create({ data: { id: newId(), personId, userAgent: '', expiresAt: after(since, seconds) } })
  },
  OutgoingMail: (since) =>
    db().outgoingMail.create({
      data: { id: newId(), kind: 'sign-in', recipient: 'x@example.org', payload: {}, createdAt: since },
    }),
  Invitation: async (endsAt) => {
    const { id: eventId } = await anEvent({ endsAt })
    return db().invitation.create({ data: { eventId, email: 'x@example.org' } })
  },
  ModeratorInvitation: async (endsAt) => {
    const { id: eventId } = await anEvent({ endsAt })
    return db().moderatorInvitation.create({ data: { eventId, email: 'x@example.org', createdAt: new Date(0) } })
  },
  TextVersion: (savedAt) =>
    db().textVersion.create({ data: { id: newId(), formId: newId(), revision: 0, markdown: 'Typed', savedAt } }),
  NotesRequest: async (since, seconds) => {
    const { id: eventId } = await anEvent({ endsAt: since })
    const confirmedAt = seconds > 7 * 86_400 ? new Date(0) : null
    const createdAt = confirmedAt ?? since
    return db().notesRequest.create({ data: { id: newId(), eventId, email: 'x@example.org', createdAt, confirmedAt } })
  },
  SubscriptionRequest: (since, seconds) =>
    db().subscriptionRequest.create({
      data: {
        id: newId(),
        email: 'x@example.org',
        source: 'home',
        createdAt: since,
        importedFrom: seconds > 7 * 86_400 ? 'Our form' : null,
      },
    }),
  Subscription: (endedAt) => {
    const agreed = { source: 'home', askedAt: new Date(0), confirmedAt: new Date(0) }
    return db().subscription.create({ data: { id: newId(), email: `${newId()}@example.org`, ...agreed, endedAt } })
  },
  SuppressedAddress: (createdAt) =>
    db().suppressedAddress.create({ data: { email: `${newId()}@example.org`, reason: 'x', createdAt } }),
  RetiredEmail: (retiredAt) =>
    db().retiredEmail.create({ data: { hash: Buffer.from(newId()), key: newId(), retiredAt } }),
  WebhookDelivery: async (createdAt) => {
    const { id: webhookId } = await db().webhook.create({ data: { id: newId(), url: 'https://hooks.example.org/' } })
    const message = { messageId: newId(), kind: 'event.published', body: '{}' }
    return db().webhookDelivery.create({ data: { id: newId(), webhookId, ...message, createdAt } })
  },
  Offer: (since) =>
    db().offer.create({ data: { ...anOffer, id: newId(), confirmedAt: new Date(0), changedAt: since } }),
  Report: (since) => db().report.create({ data: { id: newId(), what: 'x', closedAt: since } }),
  AuditEntry: (since) => db().auditEntry.create({ data: { id: newId(), act: 'x', subject: 'site', at: since } }),
}

const anOffer = { kind: 'host', name: 'x', email: 'x@example.org', answers: {} }

const after = (since: Date, seconds: number) => new Date(since.getTime() + seconds * 1000)
const minutes = (count: number) => count * 60_000

const count = async (table: string) => {
  const rows = await db().$queryRawUnsafe<{ count: number }[]>(`SELECT count(*)::int AS count FROM "${table}"`)
  return rows[0]?.count
}

describe('deletes expired data only', () => {
  const plain = retentionRules.filter(({ table, only }) => table !== 'RsvpRequest' && !only?.includes('At" IS NULL'))
  it.each(plain.map((kept) => [kept.what(), kept] as const))('%s', async (_what, { table, seconds }) => {
    const make = makers[table]
    if (!make) throw new Error(`No factory for ${table}.`)
    await make(fromNow(-seconds * 1000 - minutes(1)), seconds)
    await make(fromNow(-seconds * 1000 + minutes(1)), seconds)
    expect(await count(table)).toBe(2)
    await purgeExpiredData()
    expect(await count(table)).toBe(1)
    await purgeExpiredData()
    expect(await count(table)).toBe(1)
  })

  it('unconfirmed RSVPs, and the forms behind confirmed ones', async () => {
    const week = 7 * 86_400_000
    const [over, past, ahead] = [
      await anEvent({ endsAt: fromNow(-week - minutes(1)) }),
      await anEvent({ endsAt: fromNow(-week + minutes(1)) }),
      await anEvent(),
    ]
    const request = (name: string, eventId: string, age: number, confirmed: boolean) => {
      const createdAt = fromNow(-age)
      const row = { id: newId(), eventId, email: 'x@example.org', name, createdAt }
      return db().rsvpRequest.create({ data: { ...row, confirmedAt: confirmed ? createdAt : null } })
    }
    await request('old and unconfirmed', ahead.id, week + minutes(1), false)
    await request('young and unconfirmed', ahead.id, week - minutes(1), false)
    await request('old and confirmed', ahead.id, 5 * week, true)
    await request('its event just over', past.id, 5 * week, true)
    await request('its event long over', over.id, 5 * week, true)
    await purgeExpiredData()
    const left = await db().rsvpRequest.findMany({ select: { name: true }, orderBy: { name: 'asc' } })
    expect(left.map(({ name }) => name)).toEqual(['its event just over', 'old and confirmed', 'young and unconfirmed'])
  })

  it('unconfirmed offers', async () => {
    const week = 7 * 86_400_000
    for (const age of [week - minutes(1), week + minutes(1)])
      await db().offer.create({ data: { ...anOffer, id: newId(), createdAt: fromNow(-age) } })
    await purgeExpiredData()
    expect(await count('Offer')).toBe(1)
  })

  it('changes of address without both confirmations', async () => {
    const week = 7 * 86_400_000
    const { id: personId } = await aPerson('Ana')
    const row = { personId, sessionId: newId(), oldEmail: 'a@example.org', newEmail: 'b@example.org' }
    for (const age of [week - minutes(1), week + minutes(1)]) {
      const createdAt = fromNow(-age)
      await db().addressChange.create({
        data: { ...row, id: newId(), createdAt, expiresAt: createdAt, oldConfirmedAt: createdAt },
      })
    }
    await purgeExpiredData()
    expect(await count('AddressChange')).toBe(1)
  })

  it('keeps an open report of any age', async () => {
    await db().report.create({ data: { id: newId(), what: 'x', createdAt: new Date(0) } })
    await purgeExpiredData()
    expect(await count('Report')).toBe(1)
  })
})

describe('the table matches the code', () => {
  const secondsOf = (table: string) => retentionRules.find((kept) => kept.table === table)?.seconds ?? 0
  const near = (at: Date | undefined, seconds: number) =>
    expect(Math.abs((at?.getTime() ?? 0) - fromNow(seconds * 1000).getTime())).toBeLessThan(minutes(1))

  it('for backups', () => expect(keptBackups).toBe(saved.backupsToKeep))

  it('for changes of address, which outlast delivery records by the longest time that one can take', () => {
    const agreed = retentionRules.find(({ table, only }) => table === 'AddressChange' && !only?.includes('IS NULL'))
    expect(agreed?.seconds).toBe(secondsOf('OutgoingMail') + 86_400 + (2 * objectionMs) / 1000)
  })

  it('for drafts and sessions', async () => {
    await saveFormDraft('b', 'f', { values: {}, failure: { kind: 'invalid', code: 'x', message: 'x' } })
    near((await db().formDraft.findFirst())?.expiresAt, secondsOf('FormDraft'))
    const { id } = await aPerson('Ana')
    await transaction((tx) => createSession(tx, id, '', new Date()))
    near((await db().session.findFirst())?.expiresAt, secondsOf('Session'))
  })

  it('for IP addresses: they are never stored, and no count lasts more than a day', async () => {
    for (const address of ['203.0.113.7', '2001:db8:1:2:3:4:5:6']) await limitEmailRequests(address)
    const rows = await db().rateLimit.findMany()
    expect(rows).toHaveLength(2)
    for (const { key, expire } of rows) {
      expect(key).not.toMatch(/203|113|2001|db8/)
      expect(Number(expire)).toBeLessThanOrEqual(Date.now() + secondsOf('RateLimit') * 1000)
    }
  })

  it('for reports: their keys match no other form of the same client', async () => {
    for (const limit of [limitConductReports, limitBoardJoins, limitEmailRequests, limitRejectedFormSaves])
      await limit('203.0.113.7')
    const marks = (await db().rateLimit.findMany()).map(({ key }) => key.split(':').at(-1))
    expect(new Set(marks).size).toBe(4)
  })

  it('for mails: their text is stored only in the local mailbox', async () => {
    await requestSignIn({ email: 'ana@example.org' }, 'b')
    const [mail] = await db().outgoingMail.findMany()
    expect(Object.keys(mail?.payload as object)).toEqual(['requestId'])
  })
})

it('formats durations', () => {
  expect([600, 86_400, 7 * 86_400, 365 * 86_400, 730 * 86_400].map(formatRetention)).toEqual([
    '10 minutes',
    '24 hours',
    '7 days',
    'one year',
    '2 years',
  ])
})

it('deletes the other kinds if one fails, in batches, and then reports the failure', async () => {
  const old = fromNow(-minutes(60 * 24 * 10))
  const expired = { id: '', browser: 'b', form: 'f', values: {}, failure: {}, expiresAt: old }
  await db().formDraft.createMany({ data: Array.from({ length: 5_001 }, () => ({ ...expired, id: newId() })) })
  await makers.SignInRequest?.(old, 0)
  await db().$executeRaw`
    CREATE FUNCTION stuck() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION ''stuck''; END'`
  await db().$executeRaw`CREATE TRIGGER stuck BEFORE DELETE ON "FormDraft" EXECUTE FUNCTION stuck()`
  try {
    await expect(purgeExpiredData()).rejects.toThrow('stuck')
    expect([await count('FormDraft'), await count('SignInRequest')]).toEqual([5_001, 0])
  } finally {
    await db().$executeRaw`DROP FUNCTION stuck CASCADE`
  }
  await purgeExpiredData()
  expect(await count('FormDraft')).toBe(0)
})

it('keeps a request for the notes of an old event for its whole period', async () => {
  const { id: eventId } = await anEvent({ startsAt: new Date(0), endsAt: new Date(1000) })
  await db().notesRequest.create({ data: { id: newId(), eventId, email: 'x@example.org', confirmedAt: new Date() } })

  await purgeExpiredData()
  expect(await db().notesRequest.count()).toBe(1)
})
