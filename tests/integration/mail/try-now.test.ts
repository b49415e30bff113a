import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { resendFailedMails, retryMailsAsOrganizer, sendTestMail } from '#domains/mail/commands'
import { getDailyLimit, setEmailsPerDay } from '#domains/mail/daily-limit'
import { enqueueListMails, enqueueMail } from '#domains/mail/outbox'
import { closeTransport } from '#domains/mail/transport'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { createSite } from '#domains/site/store'
import { startJobWorker } from '#lib/cli/serve/serve'
import { db, transaction } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { type SmtpServer, startSmtp } from '#tests/support/mail/smtp'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a mail was not accepted', 'Failed task')

const local = env()
let smtp: SmtpServer

beforeEach(async () => {
  smtp = await startSmtp()
  setEnv({ ...local, mailUrl: smtp.url })
})

afterEach(async () => {
  closeTransport()
  setEnv(local)
  await smtp.close()
})

async function aWorker() {
  const worker = await startJobWorker()
  onTestFinished(() => worker.stop())
}

/** An email whose job is due in an hour, after this many failed attempts. */
async function aMail(name: string, attempts: number): Promise<void> {
  const { email: to } = await aMember(name)

  // In one transaction, or a running worker could take the job before it is postponed.
  await transaction(async (tx) => {
    const { id } = await enqueueMail(tx, { kind: 'role-changed', to, payload: { role: 'member' } })
    await tx.$executeRaw`
      UPDATE graphile_worker._private_jobs SET attempts = ${attempts}, run_at = now() + interval '1 hour'
       WHERE key = ${`mail:${id}`}`
  })
}

const mailJobs = () => db().$queryRaw`
  SELECT attempts::int, run_at > clock_timestamp() AND locked_at IS NULL AS later FROM graphile_worker.jobs
   WHERE task_identifier = 'send-mail' ORDER BY id`

const recipients = () => smtp.messages.map((text) => /^To: (\w+)/m.exec(text)?.[1])

it('makes only refused emails due, and takes back one attempt however often it is pressed', async () => {
  const olga = await aMember('Olga', 'organizer')
  for (const [name, attempts] of Object.entries({ Ana: 5, Later: 0, Running: 3, Spent: 12 }))
    await aMail(name, attempts)
  await db()
    .$executeRaw`UPDATE graphile_worker._private_jobs SET locked_at = now(), locked_by = 'one' WHERE attempts = 3`
  await enqueueJob(db(), 'check-links', {}, { key: 'other', runAt: new Date(Date.now() + 3_600_000) })
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET attempts = 7 WHERE key = 'other'`
  expect(codeOf(await retryMailsAsOrganizer(await aMember('Mia')))).toBe('organizers-only')
  expect((await Promise.all([1, 2, 3].map(() => retryMailsAsOrganizer(olga)))).map(codeOf)).toEqual(['ok', 'ok', 'ok'])
  expect(await mailJobs()).toEqual([
    { attempts: 4, later: false },
    { attempts: 0, later: true },
    { attempts: 3, later: false },
    { attempts: 12, later: true },
  ])
  const other = await db().$queryRaw`SELECT attempts::int FROM graphile_worker.jobs WHERE key = 'other'`
  expect(other).toEqual([{ attempts: 7 }])
})

it('tries at a start and at a press without using up the last attempt, and sends once', async () => {
  const olga = await aMember('Olga', 'organizer')
  smtp.replies.login = '535 wrong password'
  await aMail('Ana', 11)
  await aMail('Later', 0)
  const state = async () => [await db().outgoingMail.findFirst({ where: { attempts: { gt: 0 } } }), await mailJobs()]
  const waitsAfter = (attempts: number) =>
    expect.poll(state).toMatchObject([
      { attempts, failedAt: null },
      [
        { attempts: 11, later: true },
        { attempts: 0, later: true },
      ],
    ])
  await aWorker()
  await waitsAfter(1)
  valued(await retryMailsAsOrganizer(olga))
  await waitsAfter(2)
  smtp.replies.login = '235 welcome'
  await Promise.all([retryMailsAsOrganizer(olga), retryMailsAsOrganizer(olga)])
  await expect.poll(mailJobs).toEqual([{ attempts: 0, later: true }])
  expect(recipients()).toEqual(['ana'])
})

it('tries after a test email, but only if the server accepted it', async () => {
  const olga = await aMember('Olga', 'organizer')
  await aWorker()
  await aMail('Ana', 9)
  smtp.replies.recipient = '550 5.1.1 no such user'
  valued(await sendTestMail(olga))
  await expect.poll(mailJobs).toEqual([{ attempts: 9, later: true }])
  smtp.replies.recipient = '250 known'
  valued(await sendTestMail(olga))
  await expect.poll(mailJobs).toEqual([])
  expect(recipients()).toEqual(['olga', 'ana'])
})

it.each([
  ['quota', '550 You have reached your daily email sending quota.'],
  ['busy', '451 Try again later'],
])('tries about every 20 minutes for two days if the cause is %s', async (errorCause, reply) => {
  smtp.replies.message = reply
  const retryAfter = (hours: number) => db().$executeRaw`
    UPDATE graphile_worker._private_jobs SET run_at = now(), created_at = now() - make_interval(hours => ${hours})`
  await aMail('Ana', 11)

  await retryAfter(47)
  await aWorker()
  await expect.poll(mailJobs).toEqual([{ attempts: 7, later: true }])
  expect(await db().outgoingMail.findFirst()).toMatchObject({ failedAt: null, errorCause })
  expect(
    await db().$queryRaw`SELECT run_at - now() BETWEEN '17 minutes' AND '28 minutes' AS soon FROM graphile_worker.jobs
     WHERE task_identifier = 'send-mail'`,
  ).toEqual([{ soon: true }])

  await retryAfter(49)
  await expect.poll(mailJobs).toEqual([])
  expect(await db().outgoingMail.findFirst()).toMatchObject({ failedAt: expect.any(Date), attempts: 2 })
})

it('gives up after twelve tries with a wrong password', async () => {
  smtp.replies.login = '535 wrong password'
  await aMail('Ana', 11)
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET run_at = now()`

  await aWorker()

  await expect.poll(mailJobs).toEqual([])
  expect(await db().outgoingMail.findFirst()).toMatchObject({ failedAt: expect.any(Date), errorCause: 'password' })
})

it('holds the list’s emails that await a retry when a limit is set', async () => {
  const olga = await aMember('Olga', 'organizer')
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  const mail = { kind: 'role-changed', to: (await aMember('Ana')).email, payload: { role: 'member' } } as const
  await enqueueListMails(db(), [mail, mail, mail])
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET attempts = 5, run_at = now() + interval '1 hour'`

  valued(await setEmailsPerDay(olga, 2))
  await runDueJobs()

  expect(await getDailyLimit(olga)).toMatchObject({ sent: 1, held: 2 })
  expect(await mailJobs()).toEqual([])
})

it('neither lists nor resends a request for an address that doesn’t exist, but sends a new one', async () => {
  const olga = await aMember('Olga', 'organizer')
  const request = async () => {
    const { id, email } = await db().subscriptionRequest.create({
      data: { id: newId(), email: 'nobody@example.org', source: 'home' },
    })
    await transaction((tx) => enqueueMail(tx, { kind: 'subscribe-request', to: email, payload: { requestId: id } }))
    await runDueJobs()
  }
  smtp.replies.recipient = '550 5.1.1 No such user'

  await request()
  valued(await resendFailedMails(olga))
  expect([await getToDos(olga), await mailJobs()]).toEqual([[], []])

  smtp.replies.recipient = '250 known'
  await request()
  expect(recipients()).toEqual(['nobody'])
})
