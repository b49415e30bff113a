import { Agent } from 'node:http'
import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from 'pg'
import { invitationTokenScopeOf } from '#domains/events/invitations/mail'
import { makeToken } from '#lib/auth/token'
import { paths } from '#lib/paths'
import { type Answer, cookieHeader, exchange, textOf } from '#tests/bench/client'
import { addMeetingsAhead, withDatabase } from '#tests/bench/community'
import { insistOnSeats, untilMailed } from '#tests/bench/confirms'
import { type Figures, percentile } from '#tests/bench/numbers'
import type { Site } from '#tests/bench/site'
import { useEnv as setTestEnv } from '#tests/support/runner/env'

const zipped = { 'accept-encoding': 'gzip' }
const formType = { 'content-type': 'application/x-www-form-urlencoded' }

/** Invites people to a new event. Returns the seconds until the last one has seen their seat, with this many at a time. */
export async function timeInvited(site: Site, people: number, atOnce: number): Promise<Figures> {
  // Signs the links as the site does.
  setTestEnv({ secret: site.identity.secret })
  const { eventId, guests } = await withDatabase(site.databaseUrl, (client) => invite(client, people))
  const agent = new Agent({ keepAlive: true, maxSockets: atOnce })
  const left = guests.values()
  const client = async () => {
    for (const guest of left) await takeSeat(agent, site, guest)
  }
  const began = performance.now()
  await Promise.all(Array.from({ length: atOnce }, client)).finally(() => agent.destroy())
  const seconds = (performance.now() - began) / 1_000
  await checkSeatsAndMail(site, eventId, people)
  return { seconds }
}

export const arrivalsPerSecond = 5

/** Invited people arrive at a steady rate, each with an empty browser cache. Returns the p95 of their pages, in ms. */
export async function timeArrivals(site: Site, seconds: number): Promise<Figures> {
  setTestEnv({ secret: site.identity.secret })
  const people = seconds * arrivalsPerSecond
  const { eventId, guests } = await withDatabase(site.databaseUrl, (client) => invite(client, people))
  const delays: number[] = []
  const arrive = async (guest: Guest, index: number) => {
    await wait((index * 1_000) / arrivalsPerSecond)
    const agent = new Agent({ keepAlive: true, maxSockets: 6 })
    const loaded = new Set<string>()
    const load = async (path: string) => {
      if (loaded.has(path)) return
      loaded.add(path)
      const { status } = await exchange(agent, { port: site.port, path, headers: zipped })
      if (status !== 200) throw new Error(`${path} answered ${status}.`)
    }
    try {
      await load(paths.mailCover(eventId))
      await takeSeat(agent, site, guest, async (page, ms) => {
        delays.push(ms)
        const files = String(textOf(page)).matchAll(/(?:src|href)="(\/(?:covers|pictures|_next\/static)\/[^"]+)"/g)
        await Promise.all([...files].map(([, path = '']) => load(path)))
      })
    } finally {
      agent.destroy()
    }
  }
  await Promise.all(guests.map(arrive))
  await checkSeatsAndMail(site, eventId, people)
  return { p95: percentile(delays, 0.95) }
}

function checkSeatsAndMail(site: Site, eventId: string, people: number): Promise<void> {
  return withDatabase(site.databaseUrl, async (database) => {
    await insistOnSeats(database, eventId, people, people)
    // Otherwise these emails would slow down the next run, which may be the yardstick's.
    await untilMailed(database)
  })
}

type Guest = { email: string; token: string }

async function invite(client: Client, people: number): Promise<{ eventId: string; guests: Guest[] }> {
  const [id = ''] = await addMeetingsAhead(client, 1)
  const { rows } = await client.query<{ id: string; email: string }>(
    `INSERT INTO "Subscription" ("id", "email", "name", "source", "askedAt", "confirmedAt")
       SELECT id, id || '@example.org', 'Guest ' || n, 'footer', now(), now()
       FROM (SELECT gen_random_uuid() AS id, n FROM generate_series(1, $1::int) AS n) AS made
       RETURNING "id", "email"`,
    [people],
  )
  return { eventId: id, guests: rows.map((row) => ({ email: row.email, token: tokenOf(id, row) })) }
}

function tokenOf(eventId: string, { id, email }: { id: string; email: string }): string {
  const scope = { ...invitationTokenScopeOf(eventId, email), givesSeat: true }
  return `${eventId}.${makeToken(id, new Date(Date.now() + 3_600_000), scope)}`
}

/** What a browser does: opens the link, posts the form, and follows the redirect. */
async function takeSeat(
  agent: Agent,
  { port }: Site,
  { email, token }: Guest,
  onPage?: (page: Answer, ms: number) => Promise<void>,
): Promise<void> {
  const open = async (path: string, headers: Record<string, string>, words: string) => {
    const began = performance.now()
    const page = await exchange(agent, { port, path, headers })
    const ms = performance.now() - began
    insist(page, 200, email, words)
    await onPage?.(page, ms)
  }
  const action = paths.api.invitation(token)
  await open(paths.invitation(token), zipped, `action="${action}"`)
  const pressed = await exchange(agent, { port, path: action, headers: formType, body: 'timeZone=Europe%2FBerlin' })
  insist(pressed, 303)
  await open(pressed.headers.location ?? '', { ...zipped, cookie: cookieHeader(pressed) }, 'Your seat is saved.')
}

function insist(answer: Answer, status: number, ...words: string[]): void {
  const text = textOf(answer)
  if (answer.status !== status || !words.every((word) => text.includes(word)))
    throw new Error(`Expected ${[status, ...words].join(', ')}, but got ${answer.status}: ${text.subarray(0, 500)}`)
}
