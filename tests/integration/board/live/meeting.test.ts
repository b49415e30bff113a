import { expect, it, onTestFinished, vi } from 'vitest'
import { Hub } from '#domains/board/live/hub'
import { Room } from '#domains/board/live/room'
import type { Meeting } from '#domains/board/model/state'
import { getBoard } from '#domains/board/queries'
import { applyChanges } from '#domains/events/changes/commands'
import { editableColumnsOf } from '#domains/events/rules-event-row'
import { savePersonNameAndTimeZone } from '#domains/people/person/store'
import { db, transaction } from '#lib/db/client'
import { aHub } from '#tests/integration/board/hub'
import { aBoard, accepted, aMember, run, stranger, watch } from '#tests/integration/support/board'

it("tells open boards immediately when the event's end or title changes", async () => {
  const boardId = await aBoard()
  const { central } = aHub()
  const watching = await watch(stranger, boardId, { central })
  const event = await db().event.findUniqueOrThrow({ where: { id: boardId } })
  const { title, endsAt } = event
  const first = await watching.until((frame) => frame.event === 'presence')
  expect(first.data).toMatchObject({ meeting: { title } })
  const later = new Date(endsAt.getTime() + 600_000)
  await transaction((tx) =>
    applyChanges(tx, null, [{ event, row: { ...editableColumnsOf(event), title: 'Later', endsAt: later } }]),
  )
  const meetingIn = ({ data }: { data: object }) => ('meeting' in data ? (data.meeting as Meeting) : null)
  const told = await watching.until((frame) => meetingIn(frame)?.title === 'Later')
  expect(Date.parse(meetingIn(told)?.endsAt ?? '')).toBe(later.getTime())
  watching.close()
})

it('tells the first reader of a change that came while they were being let in', async () => {
  const boardId = await aBoard()
  const { central } = aHub()
  const admission = vi.spyOn(Room.prototype, 'mayRead').mockImplementationOnce(async function (this: Room) {
    await db().event.update({ where: { id: boardId }, data: { title: 'Meanwhile' } })
    this.noteVersion(null)
    return true
  })
  onTestFinished(() => admission.mockRestore())
  const watching = await watch(stranger, boardId, { central })
  onTestFinished(watching.close)
  const told = await watching.until(({ data }) => JSON.stringify(data).includes('Meanwhile'))
  expect(told.event).toBe('presence')
})

it("shows a member's new name immediately to everyone, also on closed boards", async () => {
  const boards = [await aBoard(), await aBoard()] as const
  const mia = await aMember('Mia')
  for (const boardId of boards) accepted(await run(mia.claim, boardId, { type: 'propose', title: 'Tea' }))
  const mo = await aMember('Mo', 'organizer')
  accepted(await run(mo.claim, boards[1], { type: 'set-phase', phase: 'closed' }))
  const central = new Hub()
  const watching = await watch(mo.claim, boards[0], { central })
  await watching.until((frame) => frame.event === 'presence')
  await transaction((tx) => savePersonNameAndTimeZone(tx, mia.personId, { name: 'Mia Lim' }))
  await watching.until(({ event, data }) => event === 'patch' && JSON.stringify(data).includes('Mia Lim'))
  for (const boardId of boards)
    expect(accepted(await getBoard(mo.claim, boardId)).people.map(({ name }) => name)).toContain('Mia Lim')
  watching.close()
  central.close()
})
