import { expect, it, onTestFinished, vi } from 'vitest'
import { Hub } from '#domains/board/live/hub'
import { getBoard } from '#domains/board/queries'
import { Presence } from '#domains/board/write/presence-tracker'
import { db } from '#lib/db/client'
import { aBoard, accepted, aGuest, aMember, run, stranger, watch } from '#tests/integration/support/board'

const minutesAgo = (minutes: number) => new Date(Date.now() - minutes * 60_000)

/** Voting with a moderator, a phone that has been locked for five minutes, and someone who voted days ago. */
async function aVote(mode: 'in-person' | 'online') {
  const boardId = await aBoard()
  await db().event.update({ where: { id: boardId }, data: { startsAt: minutesAgo(10), mode, place: 'Room 1' } })
  const { claim: moderator } = await aMember('Mo', 'organizer')
  accepted(await run(moderator, boardId, { type: 'set-phase', phase: 'voting' }))

  const locked = await aGuest(boardId, 'Locked')
  const atHome = await aGuest(boardId, 'At home')
  const change = ({ guest }: typeof locked, data: object) =>
    db().participant.updateMany({ where: { boardId, id: guest ?? '' }, data })
  await change(locked, { joinedAt: minutesAgo(5), seenAt: minutesAgo(5) })
  await change(atHome, { joinedAt: minutesAgo(3_000), seenAt: minutesAgo(3_000), attended: false })

  const page = async () => accepted(await getBoard(stranger, boardId))
  return { boardId, moderator, locked, change, page }
}

it('waits for a locked phone in person, which is not “present”', async () => {
  const { page } = await aVote('in-person')
  expect(await page()).toMatchObject({ inRoom: 2, present: 0 })
})

it('online, does not wait for someone who has left, but still counts them if they were done', async () => {
  const { page, locked, change } = await aVote('online')
  expect((await page()).inRoom).toBe(1)

  await change(locked, { done: true })
  expect(await page()).toMatchObject({ inRoom: 2, done: 1 })
})

it('in person, does not wait for someone who looked from home shortly before the event was live', async () => {
  const { page, locked, change } = await aVote('in-person')
  await change(locked, { joinedAt: minutesAgo(30), seenAt: minutesAgo(30), attended: false })
  expect((await page()).inRoom).toBe(1)
})

it('counts the room during the discussion too, without a caller who was done voting and has left', async () => {
  for (const [mode, inRoom] of [
    ['in-person', 2],
    ['online', 1],
  ] as const) {
    const { boardId, moderator, locked, change, page } = await aVote(mode)
    await change(locked, { done: true })
    accepted(await run(moderator, boardId, { type: 'set-phase', phase: 'discussing' }))
    expect((await page()).inRoom, mode).toBe(inRoom)
  }
})

it('does not wait for someone who was removed', async () => {
  const { boardId, moderator, locked, page } = await aVote('in-person')
  accepted(await run(moderator, boardId, { type: 'remove-participant', participantId: locked.guest ?? '' }))
  expect((await page()).inRoom).toBe(1)
})

it('under the Chatham House Rule, leaves out someone who never opened the board', async () => {
  const { boardId, locked, change, page } = await aVote('in-person')
  await db().event.update({ where: { id: boardId }, data: { chathamHouse: true } })
  await change(locked, { listed: false })
  expect((await page()).inRoom).toBe(1)
})

it('streams the number, and counts a newcomer without waiting for the database', async () => {
  const { boardId, moderator } = await aVote('in-person')
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const hub = new Hub(new Presence())
  onTestFinished(() => {
    hub.close()
    vi.useRealTimers()
  })

  const reader = await watch(moderator, boardId, { central: hub })
  const nextCounts = (inRoom: number) =>
    reader.until(({ event, data }) => event === 'presence' && data.inRoom === inRoom)
  vi.advanceTimersByTime(10_000)
  expect((await nextCounts(2)).data.present).toBe(1)

  const newcomer = await watch(await aGuest(boardId, 'New'), boardId, { central: hub })
  expect((await nextCounts(3)).data.present).toBe(2)
  for (const one of [reader, newcomer]) one.close()
})
