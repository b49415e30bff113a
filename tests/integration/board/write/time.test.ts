import { createHash } from 'node:crypto'
import { expect, it, onTestFinished, vi } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import { syncServerClock } from '#domains/board/context/server-time'
import type { Board } from '#domains/board/model/state'
import { getBoard } from '#domains/board/queries'
import { readBoard } from '#domains/board/store/read'
import { BoardQueues } from '#domains/board/write/command-queue'
import { presenceTracker } from '#domains/board/write/presence-tracker'
import { scheduleNextTimer } from '#domains/board/write/timers'
import { db } from '#lib/db/client'
import { forgetClockMeasurement } from '#tests/integration/board/server-clock'
import { nextScheduledCommand } from '#tests/integration/board/timers'
import { accepted, aDiscussion, aGuest, codeOf, endTimebox, run, stranger } from '#tests/integration/support/board'

const boardOf = async (boardId: string): Promise<Board> => {
  const found = await readBoard(db(), boardId)
  if (!found) throw new Error('There is no board.')
  return found.board
}
const intakeOf = async (boardId: string) => {
  const command = nextScheduledCommand(boardId, await boardOf(boardId))?.command
  if (command?.type !== 'time-up') throw new Error('No timebox is running.')
  return { type: 'due' as const, command }
}
const timeUps = (boardId: string) => db().boardCommand.count({ where: { boardId, type: 'time-up' } })

it('ends a timebox once, even if two processes send it', async () => {
  const { boardId } = await aDiscussion()
  await endTimebox(boardId)
  const due = await intakeOf(boardId)
  const [one, two] = [new BoardQueues(() => undefined), new BoardQueues(() => undefined)]
  const said = await Promise.all([one.push(boardId, due), two.push(boardId, due), one.push(boardId, due)])
  expect(said.map(codeOf)).toEqual(['accepted', 'accepted', 'accepted'])
  expect(said[1]).toEqual(said[0])
  expect(await timeUps(boardId)).toBe(1)
})

it('does not end it early', async () => {
  const { boardId } = await aDiscussion()
  const queues = new BoardQueues(() => undefined)
  expect(codeOf(await queues.push(boardId, await intakeOf(boardId)))).toBe('not-time-yet')
})

it('uses another id if the end changes', async () => {
  const { boardId, moderator } = await aDiscussion()
  const before = nextScheduledCommand(boardId, await boardOf(boardId))
  expect(nextScheduledCommand(boardId, await boardOf(boardId))).toEqual(before)
  accepted(await run(moderator, boardId, { type: 'extend-timebox', seconds: 60 }))
  expect(nextScheduledCommand(boardId, await boardOf(boardId))?.command.id).not.toBe(before?.command.id)
  accepted(await run(moderator, boardId, { type: 'pause-timebox' }))
  expect(nextScheduledCommand(boardId, await boardOf(boardId))).toBeNull()
})

it('works even if a participant tries to use its id before', async () => {
  const { boardId, topicId } = await aDiscussion(1)
  const guest = await aGuest(boardId)
  const due = await intakeOf(boardId)
  const { timeboxId, endsAt } = due.command
  const plain = createHash('sha256').update(`${boardId}|${timeboxId}|${endsAt}`).digest('hex')
  const id = `${plain.slice(0, 8)}-${plain.slice(8, 12)}-8${plain.slice(13, 16)}-a${plain.slice(17, 20)}-${plain.slice(20, 32)}`
  accepted(await runBoardCommand(guest, boardId, { id, type: 'add-line', topicId, kind: 'note', text: 'Mine' }))
  const queues = new BoardQueues(() => undefined)
  await expect.poll(async () => codeOf(await queues.push(boardId, due)), { timeout: 20_000 }).toBe('accepted')
  expect([...(await boardOf(boardId)).rounds.values()]).toMatchObject([{ topicId }])
})

it('ends it on time, and never after the timer was stopped', async () => {
  const disarmed = await aDiscussion(1)
  const { boardId } = await aDiscussion(1)
  scheduleNextTimer(disarmed.boardId, await boardOf(disarmed.boardId))()
  const disarm = scheduleNextTimer(boardId, await boardOf(boardId))
  // The other timebox ended before this one.
  await expect.poll(() => timeUps(boardId), { timeout: 20_000 }).toBe(1)
  expect(await timeUps(disarmed.boardId)).toBe(0)
  disarm()
})

it('catches up when someone opens the board after a while without readers', async () => {
  const { boardId, topicId } = await aDiscussion()
  await endTimebox(boardId)
  const board = accepted(await getBoard(stranger, boardId))
  expect(board.round).toMatchObject({ topicId, open: true })
  expect(await timeUps(boardId)).toBe(1)
})

it('catches up by the database’s clock if this process’s is behind', async () => {
  const { boardId } = await aDiscussion()
  // Measured now, so that no measurement sees the wrong clock.
  forgetClockMeasurement()
  await syncServerClock()
  await endTimebox(boardId)
  const slow = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 60_000)
  onTestFinished(() => slow.mockRestore())
  expect(accepted(await getBoard(stranger, boardId)).round).toMatchObject({ open: true })
})

it.each(['in-person', 'hybrid'] as const)(
  'counts locked phones for the quorum (%s), but not people who only voted days ago or were removed',
  async (mode) => {
    const { boardId, moderator } = await aDiscussion()
    const ago = (minutes: number) => new Date(Date.now() - minutes * 60_000)
    await db().event.update({ where: { id: boardId }, data: { startsAt: ago(40), mode, place: 'Room 1' } })
    const early = { attended: false, joinedAt: ago(3_000) }
    const people = {
      'Locked since joining': { joinedAt: ago(35) },
      'Voted at home, came early, and locked since': { joinedAt: ago(3_000), seenAt: ago(50) },
      'Only watches': early,
      'Voted at home': { ...early, seenAt: ago(3_000) },
      Removed: {},
    }
    const ids: string[] = []
    for (const [name, data] of Object.entries(people)) {
      const id = (await aGuest(boardId, name)).guest ?? ''
      await db().participant.updateMany({ where: { boardId, id }, data })
      ids.push(id)
    }
    accepted(await run(moderator, boardId, { type: 'remove-participant', participantId: ids[4] ?? '' }))
    await db().participant.updateMany({ where: { boardId, id: { in: ids.slice(2, 4) } }, data: early })
    const leave = presenceTracker().arrive(boardId, ids[2] ?? '')
    await endTimebox(boardId)
    expect(accepted(await getBoard(stranger, boardId))).toMatchObject({ present: 1, round: { headCount: 4 } })
    leave()
  },
)

it('online, waits only for people who were connected in the last minute, and counts whoever votes', async () => {
  const { boardId } = await aDiscussion()
  const ago = (seconds: number) => new Date(Date.now() - seconds * 1_000)
  await db().event.update({ where: { id: boardId }, data: { startsAt: ago(600), mode: 'online' } })
  const [connected, left] = [await aGuest(boardId, 'Connected'), await aGuest(boardId, 'Left')]
  await aGuest(boardId, 'Reconnecting')
  await db().participant.updateMany({ data: { joinedAt: ago(500), seenAt: ago(70) } })
  await db().participant.updateMany({ where: { name: 'Reconnecting' }, data: { seenAt: ago(30) } })
  onTestFinished(presenceTracker().arrive(boardId, connected.guest ?? ''))

  await endTimebox(boardId)
  const { round } = accepted(await getBoard(stranger, boardId))
  expect(round).toMatchObject({ headCount: 2 })

  accepted(await run(left, boardId, { type: 'thumb', timeboxId: round?.id ?? '', value: 'up' }))
  expect(accepted(await getBoard(stranger, boardId)).round).toMatchObject({ thumbs: 1, headCount: 3 })
})

it('counts an online thumb even if no one was connected when the vote opened', async () => {
  const { boardId, moderator } = await aDiscussion()
  await db().participant.updateMany({ data: { joinedAt: new Date(Date.now() - 120_000) } })
  await endTimebox(boardId)
  const { round } = accepted(await getBoard(stranger, boardId))
  expect(round).toMatchObject({ headCount: 0 })

  accepted(await run(moderator, boardId, { type: 'thumb', timeboxId: round?.id ?? '', value: 'up' }))
  expect(accepted(await getBoard(stranger, boardId)).round).toMatchObject({ thumbs: 1, headCount: 1 })
})

it('counts the people who are connected, to this process or another', async () => {
  const { boardId } = await aDiscussion()
  const [here, elsewhere] = [await aGuest(boardId), await aGuest(boardId, 'Cy')]
  await aGuest(boardId, 'Locked')
  const leave = [1, 2].map(() => presenceTracker().arrive(boardId, here.guest ?? ''))
  await db().participant.updateMany({ where: { boardId, id: elsewhere.guest ?? '' }, data: { seenAt: new Date() } })
  expect(accepted(await getBoard(stranger, boardId)).present).toBe(2)
  for (const end of leave) end()
})
