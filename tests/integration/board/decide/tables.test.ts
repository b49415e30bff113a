import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it, onTestFinished } from 'vitest'
import type { Claim } from '#domains/board/context/guest-cookie'
import type { Board } from '#domains/board/model/state'
import { getBoard } from '#domains/board/queries'
import { readBoard } from '#domains/board/store/read'
import { BoardQueues } from '#domains/board/write/command-queue'
import { scheduleNextTimer } from '#domains/board/write/timers'
import { importFile } from '#domains/import/run/commands'
import { renderDraft } from '#domains/notes/editing/commands-draft-from-board'
import { readBoardNotes } from '#domains/notes/store'
import { buildNotesDraftMarkdown } from '#domains/notes/text/rules'
import { topicBodyOf } from '#domains/notes/topics/view-outline'
import { seedEmptySite } from '#domains/sample/seed'
import { restoreBackup } from '#lib/db/backup/restore'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import {
  aBoard,
  aCommand,
  accepted,
  aGuest,
  aMember,
  aTopic,
  codeOf,
  run,
  stranger,
  watch,
} from '#tests/integration/support/board'
import { exported } from '#tests/integration/support/community'
import { migratedDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { reused } from '#tests/integration/support/reused'
import { valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

/** Two tables in the discussion: Ana is at the first, with Mo who has chosen none. Bo, Cy and Di are at the second. */
const aSplitRoom = reused(async (seconds: number = 300) => {
  const boardId = await aBoard()
  await db().board.update({ where: { id: boardId }, data: { ladder: [seconds] } })
  const { claim: mo } = await aMember('Mo', 'organizer')
  const [tea, naps] = [await aTopic(mo, boardId), await aTopic(mo, boardId, 'Naps')]
  accepted(await run(mo, boardId, { type: 'set-tables', count: 2 }))
  const guests: Claim[] = []
  for (const name of ['Ana', 'Bo', 'Cy', 'Di']) {
    const guest = await aGuest(boardId, name)
    accepted(await run(guest, boardId, { type: 'sit', table: guests.push(guest) === 1 ? 1 : 2 }))
  }
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'discussing' }))
  return { boardId, mo, tea, naps, ana: guests[0] as Claim, bo: guests[1] as Claim }
})

const command = (claim: Claim, input: Parameters<typeof aCommand>[0]) => ({
  type: 'command' as const,
  claim,
  command: aCommand(input),
})
const shown = async (boardId: string, claim = stranger) => accepted(await getBoard(claim, boardId))

it('gives a topic to one of two tables that start it at once, on two servers', async () => {
  const { boardId, tea, ana, bo } = await aSplitRoom()
  const answers = await Promise.all(
    [ana, bo].map((claim, at) =>
      new BoardQueues(() => undefined).push(
        boardId,
        command(claim, { type: 'start-topic', topicId: tea, table: at + 1 }),
      ),
    ),
  )
  expect(answers.map(codeOf).toSorted()).toEqual(['accepted', 'topic-elsewhere'])
  expect((await shown(boardId)).tables?.map(({ current }) => current !== null)).toEqual(answers.map(({ ok }) => ok))
})

it('opens a thumb vote with its own head count at each table, once, when two servers see their time end', async () => {
  const { boardId, tea, naps, ana, bo } = await aSplitRoom(1)
  const queues = new BoardQueues(() => undefined)
  await Promise.all([
    queues.push(boardId, command(ana, { type: 'start-topic', topicId: tea })),
    queues.push(boardId, command(bo, { type: 'start-topic', topicId: naps, table: 2 })),
  ])
  const board = (await readBoard(db(), boardId))?.board as Board
  const disarms = [scheduleNextTimer(boardId, board), scheduleNextTimer(boardId, board)]
  await expect.poll(() => db().round.count({ where: { boardId } }), { timeout: 20_000 }).toBeGreaterThan(0)
  await expect
    .poll(async () => (await shown(boardId)).tables?.map(({ round }) => round), { timeout: 20_000 })
    .toMatchObject([
      { topicId: tea, headCount: 1 },
      { topicId: naps, headCount: 3 },
    ])
  for (const disarm of disarms) disarm()
  expect(await db().boardCommand.count({ where: { boardId, type: 'time-up' } })).toBe(2)
})

it('stores the names of tables, and closes a vote soon after its last thumb', async () => {
  const { boardId, mo, tea, ana } = await aSplitRoom(1)
  accepted(await run(mo, boardId, { type: 'name-table', table: 2, name: 'Zoë’s "{online}", 卓' }))
  accepted(await run(mo, boardId, { type: 'change-settings', settings: { romanVoteSeconds: 300 } }))
  const reader = await watch(ana, boardId)
  accepted(await run(ana, boardId, { type: 'start-topic', topicId: tea }))
  await expect.poll(async () => (await shown(boardId)).round?.open).toBe(true)
  accepted(await run(ana, boardId, { type: 'thumb', timeboxId: (await shown(boardId)).round?.id ?? '', value: 'up' }))
  await expect.poll(async () => (await shown(boardId)).round?.outcome).toBe('continue')
  reader.close()
  expect((await readBoard(db(), boardId))?.board.tableNames).toEqual(['', 'Zoë’s "{online}", 卓'])
})

it('deletes the thumb of someone who changes tables during the vote, and no one else’s', async () => {
  const { boardId, mo, tea, ana, bo } = await aSplitRoom(1)
  accepted(await run(mo, boardId, { type: 'change-settings', settings: { romanVoteSeconds: 300 } }))
  accepted(await run(ana, boardId, { type: 'sit', table: 2 }))
  const reader = await watch(ana, boardId)
  onTestFinished(() => reader.close())
  accepted(await run(bo, boardId, { type: 'start-topic', topicId: tea, table: 2 }))
  await expect.poll(() => db().round.count({ where: { boardId } })).toBe(1)
  const { id: timeboxId } = await db().round.findFirstOrThrow({ where: { boardId } })
  accepted(await run(ana, boardId, { type: 'thumb', timeboxId, value: 'down' }))
  accepted(await run(bo, boardId, { type: 'thumb', timeboxId, value: 'up' }))

  accepted(await run(ana, boardId, { type: 'sit', table: 1 }))

  expect(await db().thumb.findMany({ where: { boardId } })).toMatchObject([{ value: 'up' }])
})

it('saves a batch in which two tables swap their topics', async () => {
  const { boardId, mo, tea, naps } = await aSplitRoom()
  const queues = new BoardQueues(() => undefined)
  const starts = (...ids: string[]) =>
    ids.map((topicId, at) => ({ type: 'start-topic' as const, topicId, table: at + 1 }))
  for (const input of starts(tea, naps)) accepted(await run(mo, boardId, input))
  const back = (['park-topic', 'unpark-topic'] as const).flatMap((type) =>
    [tea, naps].map((topicId) => ({ type, topicId })),
  )
  const inputs = [{ type: 'lock-board' as const }, ...back, ...starts(naps, tea)]
  const answers = await Promise.all(inputs.map((input) => queues.push(boardId, command(mo, input))))
  expect(new Set(answers.map(codeOf))).toEqual(new Set(['accepted']))
  expect((await shown(boardId)).tables?.map(({ current }) => current?.topicId)).toEqual([naps, tea])
})

it('refuses two running topics at one table in the database, too', async () => {
  const { boardId } = await aSplitRoom()
  await expect(db().topic.updateMany({ where: { boardId }, data: { status: 'discussing', table: 2 } })).rejects.toThrow(
    /Unique constraint/,
  )
})

it('tells the notes the table of each topic, and no reader of the closed board who sat where', async () => {
  const { boardId, mo, naps, ana, bo } = await aSplitRoom()
  const reader = await watch(ana, boardId)
  const { version } = await shown(boardId)
  await reader.until(({ event }) => event === 'presence')
  accepted(await run(bo, boardId, { type: 'start-topic', topicId: naps, table: 2 }))
  await reader.until(({ data }) => JSON.stringify(data).includes('start-topic'))
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'closed' }))
  await reader.until(({ data }) => JSON.stringify(data).includes('phase-closed'))
  const late = await watch(ana, boardId, { since: { version, kind: 'participant' } })
  await late.until(({ event }) => event === 'presence')
  expect(JSON.stringify(late.seen)).not.toContain(`"by":"${bo.guest}"`)
  expect(JSON.stringify(reader.seen)).toContain(`"by":"${bo.guest}"`)
  for (const one of [reader, late]) one.close()
  expect(buildNotesDraftMarkdown((await readBoardNotes(db(), boardId))?.topics ?? [])).toContain(
    '*less than a minute, table 2*',
  )
})

it('goes on at both tables after a backup is restored, and keeps the closing round', async () => {
  const { boardId, tea, naps, ana, bo } = await aSplitRoom()
  accepted(await run(ana, boardId, { type: 'start-topic', topicId: tea }))
  accepted(await run(bo, boardId, { type: 'start-topic', topicId: naps, table: 2 }))
  const folder = await mkdtemp(join(tmpdir(), 'quorum-backups-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const restored = async () => {
    const before = (await readBoard(db(), boardId))?.board
    const { file } = await saveBackup(folder, env().databaseUrl)
    const target = await migratedDatabase()
    await restoreBackup(target, file)
    await switchDatabase(target)
    expect((await readBoard(db(), boardId))?.board).toEqual(before)
  }
  await restored()
  const timeboxId = (await shown(boardId)).tables?.[1]?.current?.timebox.id ?? ''
  accepted(await run(bo, boardId, { type: 'finish-topic', timeboxId }))
  expect((await shown(boardId)).tables?.map(({ current }) => current?.topicId)).toEqual([tea, undefined])
  const { claim: max } = await aMember('Max', 'organizer')
  accepted(await run(max, boardId, { type: 'set-phase', phase: 'closed' }))
  accepted(await run(bo, boardId, { type: 'set-takeaway', text: 'Node.js vs. Deno…' }))
  await restored()
  expect((await shown(boardId, bo)).closing).toMatchObject([{ text: 'Node.js vs. Deno…' }])
})

it('exports the table of each topic, and no seat', async () => {
  const { boardId, mo, naps, bo } = await aSplitRoom()
  accepted(await run(bo, boardId, { type: 'start-topic', topicId: naps, table: 2 }))
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'closed' }))
  await seedEmptySite('Coffee Club')
  const files = await exported()
  await resetDatabase()
  await seedEmptySite('A new site')
  const bytes = Buffer.from(zipSync(Object.fromEntries(files)))
  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  expect(await db().topic.findFirst({ where: { id: naps } })).toMatchObject({ title: 'Naps', table: 2 })
  // One nameless participant stands for all.
  expect(await db().participant.findMany()).toMatchObject([{ name: '', table: null }])
  expect((await shown(boardId)).stage).toBe('closed')
})

it('names a topic’s table in the draft of the notes', async () => {
  const { boardId, mo, tea } = await aSplitRoom()
  accepted(await run(mo, boardId, { type: 'name-table', table: 2, name: 'Kitchen, *left*' }))
  accepted(await run(mo, boardId, { type: 'start-topic', topicId: tea, table: 2 }))
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'closed' }))

  const { tree } = renderDraft((await readBoardNotes(db(), boardId))?.topics ?? [])
  expect(topicBodyOf(tree.children.slice(1)).facts.table).toBe('table 2 (Kitchen, *left*)')
})
