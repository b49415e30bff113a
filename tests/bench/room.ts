import { randomUUID } from 'node:crypto'
import { Agent } from 'node:http'
import { paths } from '#lib/paths'
import { type Answer, cookieHeader, exchange } from '#tests/bench/client'
import { withDatabase } from '#tests/bench/community'
import type { Site } from '#tests/bench/site'

/** A board in the voting phase, with guests and topics. `moderator` is the organizer's cookie. */
export type Room = { site: Site; boardId: string; moderator: string; guests: { cookie: string }[]; topics: string[] }

/** The number of guests and topics, board settings that differ from the site's, and the text of each topic. */
export type Furnishing = { people: number; topics?: number; settings?: object; topicAt?(index: number): object }

/** Guests who join at the same time. */
const AT_ONCE = 32
const TOPICS = 24
/**
 * Below the limit of guests per board and address (lib/http/rate-limits.ts). All come from one address here, so the count is
 * reset after each group.
 */
const FROM_ONE_ADDRESS = 500

const agent = new Agent({ keepAlive: true, maxSockets: AT_ONCE })

/** Joins guests to an event's board, adds topics, and opens voting. */
export async function openRoom(
  site: Site,
  boardId: string,
  { people, topics = TOPICS, settings, topicAt = shortTopicAt }: Furnishing,
): Promise<Room> {
  const room: Room = { site, boardId, moderator: await signInAsModerator(site), guests: [], topics: [] }
  if (settings) await sendCommand(room, room.moderator, { type: 'change-settings', settings })
  await letIn(room, people)
  for (let index = 0; index < topics; index++) {
    const author = room.guests[index % people]?.cookie ?? ''
    const { id } = await sendCommand(room, author, { type: 'propose', ...topicAt(index) })
    room.topics.push(id)
  }
  await sendCommand(room, room.moderator, { type: 'set-phase', phase: 'voting' })
  return room
}

function shortTopicAt(index: number): object {
  return { title: `Topic ${index + 1}: clocks and queues` }
}

async function letIn({ site, boardId, guests }: Room, people: number): Promise<void> {
  const waiting = Array.from({ length: people }, (_, index) => `Guest ${index + 1}`)
  while (waiting.length > 0) {
    const some = waiting.splice(0, FROM_ONE_ADDRESS)
    const join = async () => {
      for (let name = some.shift(); name; name = some.shift()) guests.push(await joinAs(site, boardId, name))
    }
    await Promise.all(Array.from({ length: AT_ONCE }, join))
    await withDatabase(site.databaseUrl, (client) => client.query('DELETE FROM "RateLimit"'))
  }
}

/** Sends a command. Returns its id and the new version. */
export async function sendCommand(
  room: Room,
  cookie: string,
  command: object,
): Promise<{ id: string; version: number }> {
  const id = randomUUID()
  const answer = await post(room, cookie, { id, ...command })
  insist(answer, 200, JSON.stringify(command))
  const { version } = JSON.parse(answer.body.toString()) as { version: number }
  return { id, version }
}

/** Sends commands at the same time, of which exactly one must be accepted. Returns its version. */
export async function sendRivals(room: Room, cookie: string, commands: readonly object[]): Promise<number> {
  const answers = await Promise.all(commands.map((command) => post(room, cookie, { id: randomUUID(), ...command })))
  const statuses = answers.map(({ status }) => status).sort()
  if (statuses.join() !== ['200', ...commands.slice(1).map(() => '409')].join())
    throw new Error(
      `Exactly one of ${commands.length} commands should have been accepted, but the responses were ${statuses.join(', ')}.`,
    )
  const accepted = answers.find(({ status }) => status === 200)
  return (JSON.parse(accepted?.body.toString() ?? '{}') as { version: number }).version
}

function post({ site, boardId }: Room, cookie: string, command: object): Promise<Answer> {
  const body = JSON.stringify(command)
  return exchange(agent, { ...to(site, paths.api.boardCommands(boardId)), headers: { cookie }, body })
}

async function joinAs(site: Site, boardId: string, name: string): Promise<{ cookie: string }> {
  const body = JSON.stringify({ id: randomUUID(), name })
  const answer = await exchange(agent, { ...to(site, paths.api.boardParticipants(boardId)), body })
  insist(answer, 200, body)
  return { cookie: cookieHeader(answer) }
}

/** Signs in the sample's organizer, who moderates every board. Returns the Cookie header. */
export async function signInAsModerator(site: Site): Promise<string> {
  const body = JSON.stringify({ role: 'organizer' })
  const answer = await exchange(agent, { ...to(site, paths.api.localSignIn()), body })
  insist(answer, 200, body)
  return cookieHeader(answer)
}

function to(site: Site, path: string): { port: number; path: string } {
  return { port: site.port, path }
}

function insist(answer: Answer, status: number, body: string): void {
  if (answer.status === status || (status === 200 && answer.status === 201)) return
  throw new Error(`${body} was answered with ${answer.status}: ${answer.body.subarray(0, 500)}`)
}
