import { expect, it } from 'vitest'
import { createBoardStore } from '#components/board/live/store.ts'
import { mayPropose } from '#components/board/seat/people.ts'
import { joinBoard, runBoardCommand } from '#domains/board/commands'
import { getBoard } from '#domains/board/queries'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import {
  aBoard,
  aCommand,
  accepted,
  aGuest,
  aMember,
  aTopic,
  codeOf,
  joins,
  run,
  stranger,
} from '#tests/integration/support/board'
import { day, fromNow, hour } from '#tests/support/community/factories'

const propose = { type: 'propose', title: 'Cheap watches' } as const

const endHoursAgo = (id: string, hours: number) =>
  db().event.update({ where: { id }, data: { startsAt: fromNow(-(hours + 1) * hour), endsAt: fromNow(-hours * hour) } })

it('takes no changes and no newcomers from a day after the event, until the event is moved', async () => {
  const id = await aBoard()
  await endHoursAgo(id, 23)
  const guest = await aGuest(id)
  const topicId = await aTopic(guest, id)

  await endHoursAgo(id, 25)
  for (const claim of [guest, (await aMember()).claim])
    for (const command of [propose, { type: 'vote', topicId }, { type: 'take-over' }] as const)
      expect(codeOf(await run(claim, id, command))).toBe('event-over')
  expect(codeOf(await joinBoard(stranger, id, { id: newId(), name: 'Sam' }, null))).toBe('event-over')

  await endHoursAgo(id, -48)
  expect(codeOf(await run(guest, id, propose))).toBe('accepted')
})

it('lets authors withdraw their texts, and an acting moderator no others', async () => {
  const id = await aBoard()
  await endHoursAgo(id, 2)
  const author = await aGuest(id)
  const acting = await aGuest(id, 'Cy')
  const topicId = await aTopic(author, id)
  const note = aCommand({ type: 'add-line', topicId, kind: 'note', text: 'Green' })
  accepted(await runBoardCommand(author, id, note))
  accepted(await run(acting, id, { type: 'take-over' }))

  await endHoursAgo(id, 25)
  expect(codeOf(await run(acting, id, { type: 'set-phase', phase: 'closed' }))).toBe('event-over')
  expect(codeOf(await run(acting, id, { type: 'remove-line', lineId: note.id }))).toBe('not-yours')
  expect(codeOf(await run(author, id, { type: 'remove-line', lineId: note.id }))).toBe('accepted')
  expect(codeOf(await run(author, id, { type: 'withdraw-topic', topicId }))).toBe('accepted')
})

it('stays open to organizers, and to the moderators whom they choose', async () => {
  const id = await aBoard()
  const ana = await aMember()
  const participantId = await joins(ana, id)

  await endHoursAgo(id, 25)
  const mo = await aMember('Mo', 'organizer')
  await joins(mo, id)
  accepted(await run(mo.claim, id, { type: 'make-moderator', participantId }))
  expect(codeOf(await run(ana.claim, id, propose))).toBe('accepted')
})

it('begins to rest on a page that is open', async () => {
  const view = accepted(await getBoard(stranger, await aBoard()))
  const endsAt = new Date(0).toISOString()
  const meeting = {
    title: 'Tea',
    startsAt: endsAt,
    endsAt,
    timeZone: 'UTC',
    offsets: { firstMs: 0, changes: [] },
    hasTime: true,
  }
  const viewer = { member: null, moderator: false, going: false }
  let now = day - 1
  const store = createBoardStore({ view, me: null, present: 0, meeting }, viewer, () => now)
  expect(mayPropose(store.get())).toBe(true)

  now = day
  store.checkResting()
  expect(mayPropose(store.get())).toBe(false)
})
