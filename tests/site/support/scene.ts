import { randomUUID } from 'node:crypto'
import { expect } from '@playwright/test'
import { ask } from '#tests/support/roles/ask'
import type { Scene, Stage } from '#tests/support/roles/commands'
import { type Role, roles } from '#tests/support/roles/roles'
import { insert, joinedAsGuest, meeting, type Site, type World } from '#tests/support/roles/world'

type BoardNow = { version: number; me: { id: string } | null; round: { open: boolean } | null }

/** A board on which each role can send a command: its Cookie header, and the board as the command sees it. */
export type Setting = { url: string; of: Record<Role, { cookie: string; scene: Omit<Scene, 'me'> }> }

async function must(outcome: Promise<string>): Promise<void> {
  const said = await outcome
  if (said !== '200') throw new Error(`Could not prepare the board: ${said}`)
}

export async function lookAt(url: string, cookie = ''): Promise<BoardNow> {
  return (await (await fetch(url, { headers: { cookie } })).json()) as BoardNow
}

/** Prepares a new board for commands, through regular commands. Everyone but the visitor has joined it. */
export async function setScene(site: Site, world: World, on: Stage): Promise<Setting> {
  const { id: eventId } = await meeting(site)
  await insert(site, 'EventModerator', { eventId, personId: world.moderatorId })
  const settings = { votesEach: 3, votesHidden: true, earlyVoting: true, romanVoteSeconds: 0 }
  const ladder = on === 'up' ? [1, 180] : [300, 180]
  await insert(site, 'Board', { id: eventId, voting: true, lastAt: new Date(), ladder, ...settings })
  const url = `${site.base}/api/boards/${eventId}`
  const run = async (cookie: string, command: Record<string, unknown>) => {
    const id = randomUUID()
    await must(ask(`${url}/commands`, cookie, { id, ...command }))
    return id
  }
  const write = async (cookie: string) => {
    const topic = await run(cookie, { type: 'propose', title: 'Tea' })
    return { topic, line: await run(cookie, { type: 'add-line', topicId: topic, kind: 'note', text: 'Said.' }) }
  }
  const guest = await joinedAsGuest(site, eventId)
  const somebody = await joinedAsGuest(site, eventId)
  const theirs = await write(somebody)
  const written = async (role: Role) => {
    if (role === 'visitor') return { cookie: '', ...theirs }
    const cookie = role === 'guest' ? guest : world.cookies[role]
    if (role !== 'guest') await must(ask(`${url}/participants`, cookie, { id: randomUUID(), name: 'Somebody' }))
    return { cookie, ...(await write(cookie)) }
  }
  const own = await Promise.all(roles.map(written))
  const moderate = (command: Record<string, unknown>) => run(world.cookies.organizer, command)
  const phase = on === 'voting' || on === 'closed' ? on : 'discussing'
  if (on !== 'collecting') await moderate({ type: 'set-phase', phase })
  const discussed = on === 'topic' || on === 'paused' || on === 'up' || on === 'closed during topic'
  // The first timebox of a topic has the id of the command that started it.
  const timeboxId = discussed ? await moderate({ type: 'start-topic', topicId: theirs.topic }) : randomUUID()
  if (on === 'paused') await moderate({ type: 'pause-timebox', timeboxId })
  if (on === 'closed during topic') await moderate({ type: 'set-phase', phase: 'closed' })
  if (on === 'up') await expect.poll(async () => (await lookAt(url)).round?.open, { intervals: [200] }).toBe(true)
  const common = { timeboxId, theirs: theirs.topic, theirLine: theirs.line }
  const somebodyId = (await lookAt(url, somebody)).me?.id ?? ''
  const of = own.map(({ cookie, topic, line }, at) => [
    roles[at],
    { cookie, scene: { ...common, mine: topic, myLine: line, somebody: somebodyId } },
  ])
  return { url, of: Object.fromEntries(of) }
}
