import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { enqueueMail, enqueueMails } from '#domains/mail/outbox'
import { addDeliveries, createWebhook } from '#domains/site/webhooks/store'
import { db, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { startWorker, type Workers } from '#lib/jobs/worker'
import { jobs } from '#tests/integration/support/mails'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

const soon = (what: () => void | Promise<void>) => vi.waitFor(what, { timeout: 20_000, interval: 20 })

/** Adds webhooks with these hosts, and queues the same messages for each. */
async function queueForWebhooks(hosts: string[], messages: number): Promise<void> {
  await transaction(async (tx) => {
    for (const host of hosts)
      await createWebhook(tx, { url: `https://${host}.example.org`, kinds: ['rsvp.changed'], format: 'standard' })
    for (let at = 0; at < messages; at++)
      await addDeliveries(tx, { messageId: newId(), kind: 'rsvp.changed', body: '{}' }, ['standard'])
  })
}

async function queueMails(name: string, count: number, options: { bulk: boolean }): Promise<void> {
  const mail = { kind: 'event-announced', to: `${name}@example.org`, payload: {} as never } as const
  await transaction((tx) => enqueueMails(tx, Array(count).fill(mail), options))
}

const queueSignIn = () =>
  transaction((tx) => enqueueMail(tx, { kind: 'sign-in', to: 'member@example.org', payload: {} as never }))

/** Starts a worker whose jobs only note their receiver. Those for a receiver whose name begins with "silent" hang. */
async function start() {
  const begun: string[] = []
  const { promise: hanging, resolve: answer } = Promise.withResolvers<void>()
  const reach = async (receiver = '') => {
    begun.push(receiver)
    if (receiver.startsWith('silent')) await hanging
  }
  const workers: Partial<Workers> = {
    'send-mail': async ({ mailId: id }) =>
      reach((await db().outgoingMail.findUniqueOrThrow({ where: { id } })).recipient.split('@')[0]),
    'send-webhook': async ({ deliveryId: id }) => {
      const { url } = await db().webhook.findFirstOrThrow({ where: { deliveries: { some: { id } } } })
      await reach(new URL(url).hostname.split('.')[0])
    },
    'board-closed': () => reach('notes'),
  }
  const worker = await startWorker(workers)
  let stopped: Promise<void> | undefined
  const stop = (withinMs?: number) => (stopped ??= worker.stop(withinMs))
  onTestFinished(async () => {
    answer()
    await stop()
  })

  const count = (name: string) => begun.filter((receiver) => receiver.startsWith(name)).length
  return { count, answer, stop }
}

it('gives a webhook that never answers one worker, while another webhook and emails go on', async () => {
  await queueForWebhooks(['silent', 'chat'], 20)
  await queueMails('subscriber', 20, { bulk: true })
  const { count, answer } = await start()

  await soon(() => expect([count('chat'), count('subscriber')]).toEqual([20, 20]))
  expect(count('silent')).toBe(1)

  answer()
  await soon(async () => expect(await jobs()).toEqual([]))
  expect(count('silent')).toBe(20)
})

it('sends emails and runs other jobs while all 20 webhooks hang', async () => {
  const hosts = Array.from({ length: 20 }, (_, at) => `silent${at}`)
  await queueForWebhooks(hosts, 1)
  await queueMails('subscriber', 5, { bulk: true })
  await transaction((tx) => enqueueJob(tx, 'board-closed', { boardId: newId() }))
  const { count } = await start()

  await soon(() => expect([count('subscriber'), count('notes'), count('silent')]).toEqual([5, 1, 4]))
})

it('sends webhooks and runs other jobs while the mail server hangs', async () => {
  await queueMails('silent', 20, { bulk: false })
  await queueForWebhooks(['chat'], 10)
  await transaction((tx) => enqueueJob(tx, 'board-closed', { boardId: newId() }))
  const { count } = await start()

  await soon(() => expect([count('chat'), count('notes'), count('silent')]).toEqual([10, 1, 3]))
})

it('sends a sign-in email while bulk emails hang', async () => {
  await queueMails('silent', 20, { bulk: true })
  const { count } = await start()
  await soon(() => expect(count('silent')).toBeGreaterThanOrEqual(2))

  await queueSignIn()

  await soon(() => expect([count('member'), count('silent')]).toEqual([1, 2]))
})

it('sends a sign-in email before the cancellations that were queued earlier', async () => {
  await queueMails('silent', 20, { bulk: false })
  await queueSignIn()
  const { count } = await start()

  await soon(() => expect(count('member')).toBe(1))
})

it('gives the jobs that an earlier release queued the same lanes', async () => {
  await queueForWebhooks(['chat'], 1)
  await queueMails('subscriber', 1, { bulk: true })
  await queueSignIn()
  const lanes = () => db().$queryRaw`SELECT flags FROM graphile_worker._private_jobs ORDER BY id`
  const expected = await lanes()
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET flags = NULL`

  await rowsOf(databaseUrl, readFileSync('prisma/migrations/20270109142410_lanes_of_jobs/migration.sql', 'utf8'))

  expect(await lanes()).toEqual(expected)
})

/** The next worker reaches everyone. */
async function expectNextWorkerToFinish(): Promise<void> {
  const { count, answer } = await start()
  answer()

  await soon(async () => expect(await jobs()).toEqual([]))
  expect(count('silent')).toBe(6)
}

it('leaves no job waiting after a stop while a webhook and emails hang', async () => {
  await queueForWebhooks(['silent'], 3)
  await queueMails('silent', 3, { bulk: true })
  const { count, stop } = await start()
  await soon(() => expect(count('silent')).toBe(3))

  await stop(1)

  await expectNextWorkerToFinish()
})

it('leaves no job waiting after a kill while a webhook and emails hang', async () => {
  await queueForWebhooks(['silent'], 3)
  await queueMails('silent', 3, { bulk: true })
  const program = `
    import { setEnv } from '#lib/env'
    import { startWorker } from '#lib/jobs/worker'
    setEnv(${JSON.stringify(env())})
    const hang = () => new Promise(() => undefined)
    await startWorker({ 'send-mail': hang, 'send-webhook': hang })`
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], { stdio: 'inherit' })
  onTestFinished(() => void child.kill('SIGKILL'))
  const locked = () => db().$queryRaw`SELECT id FROM graphile_worker._private_jobs WHERE locked_by IS NOT NULL`
  await soon(async () => expect(await locked()).toHaveLength(3))

  child.kill('SIGKILL')
  await once(child, 'exit')
  // Skips the seconds for which a new worker's jobs are safe from others.
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET locked_at = locked_at - interval '1 minute'`

  await expectNextWorkerToFinish()
})
