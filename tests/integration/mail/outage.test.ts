import { afterEach, beforeEach, expect, it } from 'vitest'
import { enqueueMail } from '#domains/mail/outbox'
import type { MailKind } from '#domains/mail/payload-and-template-types'
import { getIsMainMailServerFailing } from '#domains/mail/queries-outage'
import { type MailSetting, toMailFailure } from '#domains/mail/rules-delivery-failures'
import { recordAttemptResult } from '#domains/mail/store'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { fromNow } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'

const local = env()
const overQuota = { command: 'DATA', responseCode: 550, response: '550 5.4.5 Daily sending quota exceeded' }

beforeEach(() => setEnv({ ...local, mailUrl: 'smtp://mail.example.org' }))
afterEach(() => setEnv(local))

async function aWaitingMail(kind: MailKind = 'rsvp-request'): Promise<string> {
  return (await enqueueMail(db(), { kind, to: `${newId()}@example.org`, payload: {} as never })).id
}

async function aRefusedMail(error: object, kind?: MailKind, setting: MailSetting = 'MAIL_URL'): Promise<void> {
  const id = await aWaitingMail(kind)
  await recordAttemptResult(id, { failure: toMailFailure(error, setting), final: false })
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET attempts = 1 WHERE key = ${`mail:${id}`}`
}

const aSentMail = async (kind?: MailKind) =>
  recordAttemptResult(await aWaitingMail(kind), { sent: true, response: null })

it.each([overQuota, { code: 'ECONNECTION' }])('fails from %o until a newer email is sent', async (error) => {
  await aSentMail()
  await aRefusedMail(error)
  expect(await getIsMainMailServerFailing()).toBe(true)

  await aSentMail()
  expect(await getIsMainMailServerFailing()).toBe(false)
})

it('ignores waiting emails, bad recipients and the broadcast server', async () => {
  await aWaitingMail()
  await aRefusedMail(overQuota, 'event-announced', 'MAIL_BROADCAST_URL')
  for (let count = 0; count < 3; count++)
    await aRefusedMail({ command: 'RCPT TO', responseCode: 450, response: '450 4.1.2 Domain not found' })

  expect(await getIsMainMailServerFailing()).toBe(false)
})

it('blames the server for an unclear refusal at the third address', async () => {
  for (const expected of [false, false, true]) {
    await aRefusedMail({ command: 'DATA', responseCode: 554, response: '554 No' })
    expect(await getIsMainMailServerFailing()).toBe(expected)
  }
})

it('still fails while the broadcast server sends', async () => {
  setEnv({ ...env(), mailBroadcastUrl: 'smtp://news.example.org' })
  await aRefusedMail(overQuota)
  await aSentMail('event-announced')

  expect(await getIsMainMailServerFailing()).toBe(true)
})

it.each(['sign-in', 'rsvp-link'] as const)('does not tell at once that a %s went to a known address', async (kind) => {
  await closeSite()
  await aRefusedMail(overQuota, kind)
  expect(await getIsMainMailServerFailing()).toBe(false)

  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-301_000) } })
  expect(await getIsMainMailServerFailing()).toBe(true)
})

it('counts the refusal of an old email that the daily limit has only now released', async () => {
  await aSentMail()
  await aRefusedMail(overQuota, 'event-announced')
  const data = { createdAt: fromNow(-3_600_000), releasedAt: new Date() }
  await db().outgoingMail.updateMany({ where: { kind: 'event-announced' }, data })

  expect(await getIsMainMailServerFailing()).toBe(true)
})
