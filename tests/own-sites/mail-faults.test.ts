import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { OwnDatabase } from '#tests/faults/own-database'
import { ServerProcess } from '#tests/faults/server-process'
import { meetingRow } from '#tests/support/community/meeting'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { type SmtpServer, startSmtp } from '#tests/support/mail/smtp'
import { freePort } from '#tests/support/network/ports'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'

const hour = 3_600_000

const stack = new AsyncDisposableStack()
let smtp: SmtpServer
let database: OwnDatabase
let server: ServerProcess

beforeAll(async () => {
  smtp = stack.adopt(await startSmtp(), (started) => started.close())
  const folder = stack.adopt(await makeSiteFolder('mail-faults-'), removeSiteFolder)
  database = stack.adopt(await OwnDatabase.start(folder), (started) => started.stop())
  const settings = { MAIL_URL: `${smtp.url}?socketTimeout=1000`, MAIL_RATE: '100' }
  server = new ServerProcess(await freePort(), folder, database.url, settings)
  stack.defer(() => server.stop())
  await server.start()
})

afterAll(() => stack.disposeAsync())

const rows = <T>(text: string, ...values: unknown[]) => rowsOf<T>(database.url, text, values)
const insert = (table: string, row: Record<string, unknown>) => rowsOf(database.url, ...insertion(table, row))

/** What goes wrong with the emails to some of the guests, by the number in their address. */
const troubles = [
  'refused',
  'refused-later',
  'delayed',
  'stalled',
  'dropped',
  'taken-then-dropped',
  'refused-in-the-end',
] as const
type Trouble = (typeof troubles)[number] | null
const troubleOf = (address: string): Trouble => troubles[Number(/\d+/.exec(address)?.[0]) % 20] ?? null

/** For these addresses, the mail server gives up for good. */
const isLost = (address: string) => /^refused/.test(troubleOf(address) ?? '')

/** Gives the mail server these troubles. Most pass after the first try. Returns the growing list of accepted emails. */
function causeTroubles() {
  const taken: { to: string; id: string; subject: string }[] = []
  const tries = new Map<string, number>()
  const header = (text: string, name: string) => new RegExp(`^${name}: (.*)$`, 'im').exec(text)?.[1]?.trim() ?? ''
  smtp.replies.recipient = (to) => {
    const count = (tries.get(to) ?? 0) + 1
    tries.set(to, count)
    const trouble = troubleOf(to)
    if (trouble === 'refused') return '550 5.1.1 no such user'
    if (trouble === 'refused-later') return count === 1 ? '451 later' : '550 5.1.1 no such user'
    return trouble === 'delayed' && count === 1 ? '421 too busy' : '250 known'
  }
  smtp.replies.message = (to, text) => {
    const first = tries.get(to) === 1
    const trouble = troubleOf(to)
    if (trouble === 'refused-in-the-end') return first ? '452 full' : '552 5.3.4 too large'
    if (trouble === 'stalled' && first) return undefined
    if (trouble === 'dropped' && first) return null
    taken.push({ to, id: header(text, 'Message-ID'), subject: header(text, 'Subject') })
    return trouble === 'taken-then-dropped' && first ? null : '250 taken'
  }
  return taken
}

test('says on each page that promises an email that the mail server fails, until it works again', async () => {
  const event = meetingRow({ startsAt: new Date(Date.now() + 48 * hour), endsAt: new Date(Date.now() + 49 * hour) })
  await insert('Event', event)
  const eventPath = `/events/${event.slug}`
  const pages = [
    eventPath,
    `${eventPath}?sent=1`,
    '/sign-in',
    '/subscribe?said=sent',
    '/get-involved/volunteer?said=sent',
  ]
  const read = async (path: string) => (await fetch(server.url + path)).text()
  const subscribe = async (email: string) =>
    (await fetch(`${server.url}/api/subscriptions`, { method: 'POST', body: new URLSearchParams({ email }) })).text()
  const notice = 'Our emails aren’t going out right now.'
  for (const path of pages) expect(await read(path)).not.toContain(notice)

  smtp.replies.message = '550 5.4.5 Daily sending quota exceeded'
  await subscribe('ana@example.org')
  for (const path of pages) await expect.poll(() => read(path), { timeout: 60_000 }).toContain(notice)
  expect(await read('/sign-in')).toContain('Ask for a new code later.')

  smtp.replies.message = '250 taken'
  await subscribe('ben@example.org')
  for (const path of pages) await expect.poll(() => read(path), { timeout: 60_000 }).not.toContain(notice)
}, 300_000)

test('delivers emails to many guests while the mail server, the worker and the database fail', async () => {
  const taken = causeTroubles()
  const addJob = (task: string, payload: object) =>
    rows('SELECT graphile_worker.add_job($1, $2::json)', task, JSON.stringify(payload))
  let guests = 0
  /** Creates an event with this many guests. */
  const anEvent = async (title: string, count: number, startsIn: number, change: object = {}, status = 'going') => {
    const startsAt = new Date(Date.now() + startsIn)
    const event = meetingRow({ title, startsAt, endsAt: new Date(startsAt.getTime() + hour), ...change })
    await insert('Event', event)
    await rows(
      `WITH people AS (
         INSERT INTO "Person" ("id", "email", "name")
         SELECT gen_random_uuid(), 'guest-' || n || '@example.org', 'Guest ' || n FROM generate_series($2::int, $3::int) n
         RETURNING "id")
       INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "queuedAt")
       SELECT gen_random_uuid(), $1::uuid, "id", $4::"RsvpStatus", now() FROM people`,
      ...[event.id, guests, guests + count - 1, status],
    )
    guests += count
    return event.id
  }

  const many = await anEvent('Message', 100, 240 * hour)
  const messageId = randomUUID()
  const text = { subject: 'Message', markdown: 'Bring a mug.', tree: { type: 'root', children: [] } }
  await insert('GuestMessage', { id: messageId, eventId: many, ...text, audience: ['going'], sendAt: new Date() })
  const past = await anEvent('Thanks', 20, -2 * hour)
  const published = { status: 'published', publishedAt: new Date() }
  await insert('Notes', { eventId: past, markdown: 'Notes.', tree: text.tree, ...published })
  await anEvent('Reminder', 20, 12 * hour)
  const wanted = await anEvent('Offer', 20, 12 * hour, { capacity: 20 }, 'waitlisted')
  await addJob('send-message', { messageId })
  await addJob('thank-guests', { eventId: past })
  await addJob('remind-guests', {})
  await addJob('reconcile-seats', { eventId: wanted })

  const reached = (count: number) =>
    vi.waitFor(() => expect(taken.length).toBeGreaterThan(count), { timeout: 120_000, interval: 20 })
  await reached(40)
  await server.kill()
  await server.start()
  await reached(80)
  await database.restart('immediate', 500)
  const unsettled = `
    SELECT (SELECT count(*)::int FROM "OutgoingMail"
             WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND "droppedAt" IS NULL) AS mails,
           (SELECT count(*)::int FROM graphile_worker.jobs WHERE task_identifier = 'send-mail') AS jobs`
  const skipPauses = `UPDATE graphile_worker._private_jobs SET run_at = now() WHERE key LIKE 'mail:%' AND locked_at IS NULL`
  const stillUnsettled = async () => {
    await rows(skipPauses)
    return rows(unsettled)
  }
  await expect.poll(stillUnsettled, { timeout: 300_000, interval: 500 }).toEqual([{ mails: 0, jobs: 0 }])

  type Mail = { id: string; recipient: string; kind: string; sentAt: Date | null; lastError: string | null }
  const mails = await rows<Mail>(`SELECT * FROM "OutgoingMail" WHERE "recipient" LIKE 'guest-%'`)
  expect(new Set(mails.map(({ recipient }) => recipient)).size, 'each guest has one email').toBe(guests)
  expect(mails).toHaveLength(guests)
  expect(Object.groupBy(mails, ({ kind }) => kind)).toMatchObject({
    'guest-message': { length: 100 },
    'event-thanks': { length: 20 },
    'event-reminder': { length: 20 },
    'seat-offered': { length: 20 },
  })
  const received = Map.groupBy(taken, ({ to }) => to)
  for (const { id, recipient, sentAt, lastError } of mails) {
    const copies = received.get(recipient) ?? []
    if (isLost(recipient)) {
      expect([sentAt, copies, lastError], recipient).toEqual([null, [], expect.stringMatching(/refused it with 55\d/)])
      continue
    }
    expect(sentAt, recipient).not.toBeNull()
    expect([...new Set(copies.map((copy) => copy.id))], recipient).toEqual([`<${id}@127.0.0.1>`])
  }
  expect(taken.length, 'some arrive twice').toBeGreaterThan(received.size)
}, 600_000)
