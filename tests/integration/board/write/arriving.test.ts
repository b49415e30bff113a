import { expect, it } from 'vitest'
import type { Claim } from '#domains/board/context/guest-cookie'
import { Hub } from '#domains/board/live/hub'
import type { BoardRequest } from '#domains/board/write/board-change-request'
import { runCommandBatch } from '#domains/board/write/run-batch'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import {
  aBoard,
  aCommand,
  accepted,
  aGuest,
  aMember,
  codeOf,
  joins,
  run,
  stranger,
  watch,
} from '#tests/integration/support/board'

const secret = { type: 'propose', title: 'What nobody dares to say', anonymous: true } as const
const versionOf = async (boardId: string) => (await db().board.findUniqueOrThrow({ where: { id: boardId } })).version

it('refuses to join someone together with an anonymous topic, which would reveal its author', async () => {
  const boardId = await aBoard()
  const eve = await aGuest(boardId, 'Eve')
  const central = new Hub()
  const watching = await watch(eve, boardId, { central })
  await watching.until(({ event }) => event === 'presence')
  const told = async (version: number) => {
    const { data } = await watching.until(({ event, data: { to } }) => event === 'patch' && to === version)
    return data
  }
  const ana = await aMember('Ana')
  expect(codeOf(await run(ana.claim, boardId, secret))).toBe('join-first')
  expect(await versionOf(boardId)).toBe(1)
  await joins(ana, boardId)
  const arrival = await told(2)
  expect(arrival).toMatchObject({ from: 1, people: { put: [{ name: 'Ana' }] } })
  expect(arrival).not.toHaveProperty('topics')
  accepted(await run(ana.claim, boardId, secret))
  const topic = await told(3)
  expect(topic).toMatchObject({ from: 2, topics: { put: [{ title: secret.title, anonymous: true }] } })
  expect(topic).not.toHaveProperty('people')
  watching.close()
  central.close()
})

it('refuses it in one batch, too, for members and guests', async () => {
  const boardId = await aBoard()
  const ana = await aMember('Ana')
  for (const [who, id] of [
    [ana.claim, newId()],
    [stranger, newId()],
  ] satisfies [Claim, string][]) {
    const sender = who === stranger ? { sessionId: null, guest: id } : who
    const intakes: BoardRequest[] = [
      { type: 'join', claim: who, id, name: 'Somebody', browser: null },
      { type: 'command', claim: sender, command: aCommand(secret) },
      { type: 'command', claim: sender, command: aCommand({ type: 'propose', title: 'Tea' }) },
    ]
    const { answers } = await transaction((tx) => runCommandBatch(tx, boardId, intakes, null))
    expect(answers.map(codeOf)).toEqual(['accepted', 'join-first', 'accepted'])
    expect(codeOf(await run(sender, boardId, secret))).toBe('accepted')
  }
})

it('accepts a signed topic as a first command, unless the board does not admit its author', async () => {
  const [boardId, locked] = [await aBoard(), await aBoard()]
  const ana = await aMember('Ana')
  expect(codeOf(await run(ana.claim, boardId, { type: 'propose', title: 'Tea' }))).toBe('accepted')
  const mo = await aMember('Mo', 'organizer')
  accepted(await run(mo.claim, locked, { type: 'lock-board' }))
  expect(codeOf(await run(ana.claim, locked, secret))).toBe('board-locked')
})
