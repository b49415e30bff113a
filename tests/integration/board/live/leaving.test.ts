import { expect, it, onTestFinished, vi } from 'vitest'
import { Hub } from '#domains/board/live/hub'
import { Presence } from '#domains/board/write/presence-tracker'
import { db } from '#lib/db/client'
import { aBoard, aGuest, stranger, watch } from '#tests/integration/support/board'

/** A guest with an open stream, on a hub whose time the test can skip. */
async function aConnectedGuest() {
  const boardId = await aBoard()
  const guest = await aGuest(boardId)

  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const realNow = performance.now.bind(performance)
  let skippedMs = 0
  const now = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + skippedMs)

  const presence = new Presence()
  const hub = new Hub(presence)
  const wall = await watch(stranger, boardId, { central: hub })
  const stream = await watch(guest, boardId, { central: hub })
  onTestFinished(() => {
    for (const one of [wall, stream, hub]) one.close()
    now.mockRestore()
    vi.useRealTimers()
  })

  function skip(seconds: number): void {
    skippedMs += seconds * 1000
    vi.advanceTimersByTime(seconds * 1000)
  }
  return { boardId, presence, wall, stream, skip }
}

it('saves who is connected every ten seconds', async () => {
  const { boardId, skip } = await aConnectedGuest()
  const seen = () => db().participant.count({ where: { boardId, seenAt: { not: null } } })
  expect(await seen()).toBe(0)

  skip(10)

  await expect.poll(seen).toBe(1)
})

it('counts someone for 20 seconds after their stream has ended, and then tells the others', async () => {
  const { boardId, presence, wall, stream, skip } = await aConnectedGuest()
  const untilPresent = (count: number) =>
    wall.until(({ event, data }) => event === 'presence' && data.present === count)
  await untilPresent(1)
  wall.seen.length = 0

  stream.close()
  await expect.poll(() => presence.here(boardId)).toEqual([])
  expect(presence.connected(boardId).size).toBe(1)

  skip(20)
  await untilPresent(0)
})
