import { expect, it } from 'vitest'
import { createBoardAutoJoiner } from '#components/board/live/auto-join.ts'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import { createBoardStore } from '#components/board/live/store.ts'
import { privateViewOfParticipant, viewBoard } from '#lib/board/view/view'
import { aBoard, noon } from '#tests/unit/board/boards'

const unreachable: Outcome = { ok: false, refusal: { code: 'unreachable', message: 'Not now.' } }
const justCame = { code: 'join-first', message: 'Join first.' }

/** The page of Bo, a member, before the meeting. It gets these answers in turn, the last one repeatedly. */
function aPage(answers: Outcome[], who: 'a member' | 'a visitor' | 'joined' = 'a member') {
  const board = aBoard()
  const viewer = {
    member: who === 'a visitor' ? null : { id: 'person-bo', name: 'Bo' },
    moderator: false,
    going: false,
  }
  const me = who === 'joined' ? privateViewOfParticipant(board, 'bo', false) : null
  const store = createBoardStore({ view: viewBoard(board, 'public'), me, present: 0 }, viewer, () => noon)
  const joins: string[] = []
  const join = async ({ name }: { name: string }) => {
    joins.push(name)
    return (answers.length > 1 ? answers.shift() : answers[0]) ?? { ok: true as const }
  }
  return {
    joins,
    store,
    ...createBoardAutoJoiner(
      { join },
      store,
      () => undefined,
      () => noon,
    ),
  }
}

it('joins once, with the first letter of a topic, but not by viewing', async () => {
  const { join, joins } = aPage([{ ok: true }])
  await join()
  expect(joins).toEqual([])
  await Promise.all([join(true), join(true)])
  await join(true)
  expect(joins).toEqual(['Bo'])
  for (const who of ['a visitor', 'joined'] as const) {
    const other = aPage([{ ok: true }], who)
    await other.join(true)
    expect(other.joins).toEqual([])
  }
})

it("joins viewers during the event's time, even before a phase is opened", async () => {
  const minutes = (count: number) => new Date(noon + count * 60_000).toISOString()
  const event = { title: 'May', hasTime: true, timeZone: 'UTC', endsAt: minutes(60) }
  const early = aPage([{ ok: true }])
  early.store.setPresence({ present: 0, away: false, meeting: { ...event, startsAt: minutes(16) } })
  await early.join()
  expect(early.joins).toEqual([])
  early.store.setPresence({ present: 0, away: false, meeting: { ...event, startsAt: minutes(15) } })
  await early.join()
  expect(early.joins).toEqual(['Bo'])
})

it('tries again with the next letter while the site is unreachable, and stops after a refusal', async () => {
  const away = aPage([...Array.from({ length: 9 }, () => unreachable), { ok: true }])
  for (let letter = 0; letter < 12; letter++) await away.join(true)
  expect(away.joins).toHaveLength(10)
  const refused = aPage([{ ok: false, refusal: { code: 'board-locked', message: 'Locked.' } }])
  for (let letter = 0; letter < 12; letter++) await refused.join(true)
  expect(refused.joins).toHaveLength(3)
})

it('joins first if an anonymous topic was sent before its author had joined, and sends it again', async () => {
  const { handleRefusal, joins } = aPage([{ ok: true }])
  expect(handleRefusal(justCame).message).toContain('You just joined')
  expect(joins).toEqual(['Bo'])
})

it('counts a watching member as taking part with the first letter of a topic, during the event', async () => {
  const times = { startsAt: new Date(noon).toISOString(), endsAt: new Date(noon + 3_600_000).toISOString() }
  const { store, join, joins } = aPage([{ ok: true }], 'joined')
  store.setPresence({ present: 1, away: false, meeting: { title: 'May', hasTime: true, timeZone: 'UTC', ...times } })
  await join()
  expect(joins).toEqual([])

  await Promise.all([join(true), join(true)])
  expect(joins).toEqual(['Bo'])
})
