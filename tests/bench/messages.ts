import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from 'pg'
import { root } from '#lib/cli/command/data-folder'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { migrate } from '#lib/db/migrate/migrate'
import type { Bench, Findings } from '#tests/bench/bench'
import { forkScript } from '#tests/bench/child'
import { withDatabase } from '#tests/bench/community'
import { peakMb } from '#tests/bench/cpu'
import { goals } from '#tests/bench/goals'
import type { MailerAsk } from '#tests/bench/mailer'
import { type Program, startProgram } from '#tests/bench/program'
import { row } from '#tests/bench/table'
import { type SmtpServer, startSmtp } from '#tests/support/mail/smtp'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'

/** Emails that the yardstick sends at the same time. */
const AT_ONCE = 4
/** Without an email for this long, in ms, no more will come. The jobs of a killed worker are released within 30 seconds. */
const SILENCE_MS = 45_000
const LOOK_MS = 20
/**
 * The worker's heap, in MB. Without a limit, Node lets some 200 MB of garbage gather before it looks for it, which would count
 * as memory that the emails need. But so small a heap makes the worker five times slower, so its speed is measured with a large one.
 */
const SMALL_HEAP_MB = 192
const LARGE_HEAP_MB = 1_024

/** A database with a mail server, and how to start a worker for them. */
type Post = { databaseUrl: string; smtp: SmtpServer; startWorker(heapMb?: number): Promise<Program> }

/** What arrived: each recipient's Message-ID, how many emails were repeats, and emails per second. */
type Arrived = { ids: Map<string, string>; repeats: number; perSecond: number; sample: string }

/**
 * A message to few guests and to many: how fast the emails go out, whether the worker's memory grows with their number, and
 * who is left out if the worker is killed halfway. The yardstick for the speed is the mail library alone.
 */
export async function measureMessages(bench: Bench): Promise<Findings> {
  const { fewMailed, manyMailed } = bench.size
  const post = await openPost(bench)
  const withLargeHeap = await sendWhole(post, manyMailed, LARGE_HEAP_MB)
  const few = await sendWhole(post, fewMailed, SMALL_HEAP_MB)
  const many = await sendWhole(post, manyMailed, SMALL_HEAP_MB)
  const mailer = await forkScript<MailerAsk, number>(bench, 'mailer.ts')
  const ask = { url: post.smtp.url, message: many.sample, times: manyMailed, atOnce: AT_ONCE }
  const alone = await mailer.ask(ask)
  post.smtp.messages.length = 0
  const cut = await sendInterrupted(post, manyMailed)
  const count = (people: number) => people.toLocaleString('en')
  const what = `message to ${count(manyMailed)} guests`
  const speed = { ours: withLargeHeap.perSecond, yardstick: alone }
  const memory = { ours: many.megabytes, yardstick: few.megabytes }
  const leftOut = { ours: manyMailed - cut.ids.size, yardstick: manyMailed - many.ids.size }
  return {
    rows: [
      row(`${what}, emails/s; mail library alone`, speed, ''),
      row(`${what}, the worker’s memory; to ${count(fewMailed)}`, memory, 'MB'),
      row(`${what}, left out after kill -9; without`, leftOut, '', goals.lostEmails),
      row(`${what}, sent twice after kill -9; without`, { ours: cut.repeats, yardstick: many.repeats }, ''),
    ],
    notes: [
      'Messages: `npm run worker` with MAIL_RATE=0 and a mail server on the same machine, from the order to send until the last ' +
        `email has arrived; a new worker for each run. Memory is its highest resident one, with a heap of ${SMALL_HEAP_MB} MB. ` +
        'Killed after half of the emails; a new worker goes on. The yardstick sends one of the emails as often, also four at a time.',
    ],
  }
}

async function openPost(bench: Bench): Promise<Post> {
  const folder = await bench.stops.open(() => makeSiteFolder('bench-'), removeSiteFolder, 5_000)
  const database = await bench.stops.open(
    () => startEmbeddedPostgres(folder),
    (opened) => opened.stop(),
    15_000,
  )
  await migrate(database.url)
  const smtp = await bench.stops.open(startSmtp, (server) => server.close())
  const settings = { DATABASE_URL: database.url, QUORUM_DATA: folder, MAIL_URL: smtp.url, MAIL_RATE: '0' }
  const env = { ...process.env, ...settings, LOG_LEVEL: 'warn' }
  function startWorker(heapMb = LARGE_HEAP_MB): Promise<Program> {
    const options = [`--max-old-space-size=${heapMb}`, '--disable-warning=ExperimentalWarning']
    return startProgram(bench, [process.execPath, ...options, 'lib/cli/worker.ts'], { cwd: root, env }, /worker runs/)
  }
  return { databaseUrl: database.url, smtp, startWorker }
}

/** Sends a message without interruption. Also returns the worker's highest memory. */
async function sendWhole(post: Post, people: number, heapMb: number): Promise<Arrived & { megabytes: number }> {
  const worker = await post.startWorker(heapMb)
  await orderMessage(post, people)
  const arrived = await collect(post, people)
  const megabytes = await peakMb(worker.pid)
  await worker.stop()
  return { ...arrived, megabytes }
}

/** Kills the worker after half of the emails, and starts another. */
async function sendInterrupted(post: Post, people: number): Promise<Arrived> {
  const first = await post.startWorker()
  await orderMessage(post, people)
  return collect(post, people, async () => {
    process.kill(first.pid, 'SIGKILL')
    await first.stop()
    await post.startWorker()
  })
}

/** Adds an event with this many guests, and orders a message to them as the organizer's button does. */
async function orderMessage({ databaseUrl }: Post, people: number): Promise<void> {
  await withDatabase(databaseUrl, async (client) => {
    const eventId = await addGuests(client, people)
    const text = 'We moved to the back room. Bring a question.'
    const words = { type: 'element', tagName: 'p', properties: {}, children: [{ type: 'text', value: text }] }
    const { rows } = await client.query<{ id: string }>(
      `INSERT INTO "GuestMessage" ("id", "eventId", "subject", "markdown", "tree", "audience", "sendAt")
         VALUES (gen_random_uuid(), $1, 'A new room', $2, $3, '{going}', now()) RETURNING "id"`,
      [eventId, text, { type: 'root', children: [words] }],
    )
    await client.query(`SELECT graphile_worker.add_job('send-message', $1::json)`, [
      JSON.stringify({ messageId: rows[0]?.id }),
    ])
  })
}

async function addGuests(client: Client, people: number): Promise<string> {
  const { rows } = await client.query<{ id: string }>(
    `INSERT INTO "Event" ("id", "slug", "title", "summary", "summaryTree", "status", "mode", "date", "startTime", "endTime",
         "timeZone", "startsAt", "endsAt", "place")
       SELECT id, 'bench-' || id, 'Coffee Chat', '', '{"type": "root", "children": []}', 'published', 'in-person',
         to_char(day, 'YYYY-MM-DD'), '18:00', '19:00', 'UTC', day + interval '18 hours', day + interval '19 hours', 'Back room'
       FROM (SELECT gen_random_uuid() AS id, (current_date + 60)::timestamptz AS day) AS made RETURNING "id"`,
  )
  const eventId = rows[0]?.id ?? ''
  await client.query(
    `WITH people AS (
       INSERT INTO "Person" ("id", "email", "name")
         SELECT id, id || '@example.org', 'Guest ' || n
         FROM (SELECT gen_random_uuid() AS id, n FROM generate_series(1, $2::int) AS n) AS made RETURNING "id"
     )
     INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "queuedAt")
       SELECT gen_random_uuid(), $1, "id", 'going', now() FROM people`,
    [eventId, people],
  )
  return eventId
}

/**
 * Takes emails from the mail server until each of the people has one, or no more come.
 * @param halfway - runs once half of the people have theirs
 */
async function collect({ smtp }: Post, people: number, halfway?: () => Promise<void>): Promise<Arrived> {
  const began = performance.now()
  const arrived: Arrived = { ids: new Map(), repeats: 0, perSecond: 0, sample: '' }
  let last = began
  let interrupted = halfway
  while (arrived.ids.size < people && performance.now() - last < SILENCE_MS) {
    const messages = smtp.messages.splice(0)
    if (messages.length > 0) last = performance.now()
    for (const message of messages) take(arrived, message)
    if (interrupted && arrived.ids.size >= people / 2) {
      const interrupt = interrupted
      interrupted = undefined
      await interrupt()
    }
    await wait(LOOK_MS)
  }
  return { ...arrived, perSecond: (arrived.ids.size * 1_000) / (last - began) }
}

/** Throws if someone got two different emails: their program shows a repeat once only if it has the same Message-ID. */
function take(arrived: Arrived, message: string): void {
  const field = (name: string) => new RegExp(`^${name}: *(.+)$`, 'im').exec(message)?.[1]?.trim() ?? ''
  const [to, id] = [field('To'), field('Message-ID')]
  const known = arrived.ids.get(to)
  if (known !== undefined && known !== id) throw new Error(`${to} got the message twice, with different Message-IDs.`)
  if (known !== undefined) arrived.repeats += 1
  arrived.ids.set(to, id)
  arrived.sample = message
}
