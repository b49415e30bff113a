import { expect, it } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { lockBoard, readBoard, type StoredBoard } from '#domains/board/store/read'
import type { BoardRequest } from '#domains/board/write/board-change-request'
import { BoardQueues, boardQueues } from '#domains/board/write/command-queue'
import { runCommandBatch } from '#domains/board/write/run-batch'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { nextScheduledCommand } from '#tests/integration/board/timers'
import {
  aBoard,
  aCommand,
  accepted,
  aDiscussion,
  aGuest,
  aMember,
  asSeen,
  aTopic,
  codeOf,
  run,
  stranger,
} from '#tests/integration/support/board'
import { whilePagesWait } from '#tests/integration/support/full-pool'
import { statementsOf, waitingForLocks } from '#tests/integration/support/statements'
import { replay, withoutWords } from '#tests/support/board/replay'

const found = async (boardId: string): Promise<StoredBoard> => {
  const there = await readBoard(db(), boardId)
  if (!there) throw new Error('There is no board.')
  return there
}
const rowsOf = (boardId: string) => db().boardCommand.findMany({ where: { boardId }, orderBy: { version: 'asc' } })
const jobs = () => db().$queryRaw`SELECT task_identifier AS task, key FROM graphile_worker.jobs`

/** A board with six topics and a guest. */
async function aVote() {
  const boardId = await aBoard()
  const guest = await aGuest(boardId)
  const topics: string[] = []
  for (let number = 1; number <= 6; number++) topics.push(await aTopic(guest, boardId, `Topic ${number}`))
  return { boardId, guest, topics }
}

it('accepts exactly as many parallel votes as the limit allows', async () => {
  const { boardId, guest, topics } = await aVote()
  const votes = await Promise.all(topics.map((topicId) => run(guest, boardId, { type: 'vote', topicId })))
  expect(votes.map(codeOf).filter((code) => code === 'accepted')).toHaveLength(3)
  expect(votes.map(codeOf).filter((code) => code === 'no-votes-left')).toHaveLength(3)
  expect(await db().vote.count({ where: { boardId } })).toBe(3)
})

it('takes the first vote after a pause or a restart while pages wait for the database', async () => {
  const { boardId, guest, topics } = await aVote()
  const command = aCommand({ type: 'vote', topicId: topics[0] ?? '' })
  const withoutQueue = new BoardQueues(() => undefined)

  const answer = await whilePagesWait(() => withoutQueue.push(boardId, { type: 'command', claim: guest, command }))

  expect(codeOf(answer)).toBe('accepted')
})

it('repeats the first answer to an accepted command, within a batch and later', async () => {
  const { boardId, guest, topics } = await aVote()
  const command = aCommand({ type: 'vote', topicId: topics[0] ?? '' })
  const twins = await Promise.all([1, 2].map(() => runBoardCommand(guest, boardId, command)))
  await run(guest, boardId, { type: 'vote', topicId: topics[1] ?? '' })
  const later = await runBoardCommand(guest, boardId, command)
  expect(twins[1]).toEqual(twins[0])
  expect(later).toEqual(twins[0])
  expect(accepted(later).version).toBe(8)
  expect(await db().vote.count({ where: { boardId } })).toBe(2)
})

it('refuses an id with another body or from another person, within a batch and later', async () => {
  const { boardId, guest, topics } = await aVote()
  const other = await aGuest(boardId, 'Cy')
  const command = aCommand({ type: 'vote', topicId: topics[0] ?? '' })
  const changed = { ...command, topicId: topics[1] ?? '' }
  const together = await Promise.all([
    runBoardCommand(guest, boardId, command),
    runBoardCommand(guest, boardId, changed),
    runBoardCommand(other, boardId, command),
  ])
  expect(together.map(codeOf)).toEqual(['accepted', 'id-reused', 'id-reused'])
  expect(codeOf(await runBoardCommand(guest, boardId, changed))).toBe('id-reused')
  expect(codeOf(await runBoardCommand(other, boardId, command))).toBe('id-reused')
})

it('does not remember a refusal', async () => {
  const { boardId, guest, topics } = await aVote()
  const { claim: moderator } = await aMember('Mo', 'organizer')
  await run(moderator, boardId, { type: 'set-phase', phase: 'discussing' })
  const command = aCommand({ type: 'vote', topicId: topics[0] ?? '' })
  expect(codeOf(await runBoardCommand(guest, boardId, command))).toBe('not-voting')
  await run(moderator, boardId, { type: 'set-phase', phase: 'voting' })
  expect(codeOf(await runBoardCommand(guest, boardId, command))).toBe('accepted')
})

it('keeps one order and one limit across two processes', async () => {
  const { boardId, guest, topics } = await aVote()
  const theirs = new BoardQueues(() => undefined)
  const send = (at: number, command: ReturnType<typeof aCommand>) =>
    (at % 2 ? boardQueues() : theirs).push(boardId, { type: 'command', claim: guest, command })
  const votes = await Promise.all(
    Array.from({ length: 60 }, (_, at) => send(at, aCommand({ type: 'vote', topicId: topics[at % 6] ?? '' }))),
  )
  expect(votes.map(codeOf).filter((code) => code === 'accepted')).toHaveLength(3)
  const lines = Array.from({ length: 40 }, (_, at) =>
    send(at, aCommand({ type: 'add-line', topicId: topics[0] ?? '', kind: 'note', text: `Line ${at}` })),
  )
  expect((await Promise.all(lines)).every((line) => line.ok)).toBe(true)
  const rows = await rowsOf(boardId)
  expect(rows.map((row) => row.version)).toEqual(rows.map((_, index) => index + 1))
  expect((await found(boardId)).board).toMatchObject({ version: rows.length })
})

it('stores the same board as replaying the log gives, except for names and texts', async () => {
  const states: Board[] = []
  const queues = new BoardQueues((_, board) => states.push(board))
  const { boardId, moderator, topicId } = await aDiscussion(3)
  const send = async (claim: typeof moderator, input: Parameters<typeof asSeen>[1]) =>
    accepted(await queues.push(boardId, { type: 'command', claim, command: aCommand(await asSeen(boardId, input)) }))
  await send(moderator, { type: 'pause-timebox' })
  await send(moderator, { type: 'resume-timebox' })
  const due = nextScheduledCommand(boardId, (await found(boardId)).board)?.command
  const guest = await aGuest(boardId, 'Somebody by name')
  const { claim: member } = await aMember('Mia Lim')
  const second = await aTopic(member, boardId, 'A secret title')
  const third = await aTopic(guest, boardId)
  const join = (name: string) =>
    queues.push(boardId, { type: 'join', claim: stranger, id: newId(), name, browser: null })
  await Promise.all(['Dee', 'Eve', 'Fay', 'Gus', 'Hal', 'Ivy'].map(join))
  await expect
    .poll(async () => due && codeOf(await queues.push(boardId, { type: 'due', command: due })))
    .toBe('accepted')
  await send(guest, { type: 'thumb', value: 'sideways' })
  await send(guest, { type: 'thumb', value: 'up' })
  await send(moderator, { type: 'continue-topic' })
  await send(guest, { type: 'add-line', topicId, kind: 'note', text: 'A secret line' })
  await send(guest, { type: 'edit-topic', topicId: third, title: 'Another', details: 'More' })
  await send(moderator, { type: 'finish-topic' })
  await send(moderator, { type: 'set-phase', phase: 'voting' })
  await send(guest, { type: 'vote', topicId: second })
  await send(member, { type: 'vote', topicId: second })
  await send(guest, { type: 'unvote', topicId: second })
  await send(moderator, { type: 'remove-topic', topicId: third })
  await send(moderator, { type: 'remove-participant', participantId: guest.guest ?? '' })
  expect(await jobs()).toEqual([])
  await send(moderator, { type: 'set-phase', phase: 'closed' })

  const { board } = await found(boardId)
  const rows = await rowsOf(boardId)
  const log = rows.map((row) => ({ at: row.at.getTime(), events: row.events as never }))
  expect(replay(board.settings, 0, log)).toEqual(withoutWords(board))
  expect(states.at(-1)).toEqual(board)
  expect([...(states.at(-1)?.participants.keys() ?? [])]).toEqual([...board.participants.keys()])
  expect(JSON.stringify(rows)).not.toMatch(/secret|Somebody|Mia Lim/)
  expect(await jobs()).toEqual([{ task: 'board-closed', key: `board-closed:${boardId}` }])
})

it('isolates a failing command from the others', async () => {
  const { boardId, guest, topics } = await aVote()
  // The schema refuses NUL. If it got through anyway, the database would throw.
  const poison = { ...aCommand({ type: 'propose', title: 'Poison' }), title: 'Poi\0son' }
  const sent = await Promise.allSettled([
    run(guest, boardId, { type: 'vote', topicId: topics[0] ?? '' }),
    runBoardCommand(guest, boardId, poison),
    run(guest, boardId, { type: 'vote', topicId: topics[1] ?? '' }),
  ])
  expect(sent.map((one) => (one.status === 'fulfilled' ? codeOf(one.value) : 'thrown'))).toEqual([
    'accepted',
    'thrown',
    'accepted',
  ])
  expect(await db().vote.count({ where: { boardId } })).toBe(2)
})

it('refuses commands when too many are waiting', async () => {
  const { boardId, guest, topics } = await aVote()
  const guests = [guest]
  for (const name of ['Cy', 'Dee', 'Eve', 'Fay']) guests.push(await aGuest(boardId, name))
  const vote = (_: unknown, at: number) =>
    run(guests[at % 5] ?? guest, boardId, { type: 'vote', topicId: topics[0] ?? '' })
  const answers = await Promise.all(Array.from({ length: 2_101 }, vote))
  const refused = answers.filter((answer) => codeOf(answer) === 'board-overloaded')
  expect(refused).toHaveLength(101)
  expect(refused[0]).toMatchObject({ failure: { kind: 'overloaded', retryAfter: 1 } })
})

it('checks session, role and event under the lock', async () => {
  const boardId = await aBoard()
  const { claim, personId } = await aMember('Mo', 'organizer')
  const phase = () => run(claim, boardId, { type: 'set-phase', phase: 'voting' })
  expect(codeOf(await phase())).toBe('accepted')
  await db().person.update({ where: { id: personId }, data: { role: 'member' } })
  expect(codeOf(await phase())).toBe('not-moderator')
  await db().eventModerator.create({ data: { eventId: boardId, personId } })
  expect(codeOf(await phase())).toBe('accepted')
  await db().event.update({ where: { id: boardId }, data: { status: 'cancelled' } })
  expect(codeOf(await phase())).toBe('event-cancelled')
  await db().event.update({ where: { id: boardId }, data: { status: 'published' } })
  await db().person.update({ where: { id: personId }, data: { removedAt: new Date() } })
  expect(await phase()).toMatchObject({ failure: { kind: 'unauthenticated', code: 'signed-out' } })
})

it('sees what changed while a command waited for the lock, even if the board did not', async () => {
  const { boardId, guest, topics } = await aVote()
  const waiting = () =>
    db().$queryRaw`SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`
  const { vote } = await transaction(async (tx) => {
    await tx.event.update({ where: { id: boardId }, data: { status: 'cancelled' } })
    await lockBoard(tx, boardId)
    const vote = run(guest, boardId, { type: 'vote', topicId: topics[0] ?? '' })
    await expect.poll(waiting).toHaveLength(1)
    return { vote }
  })
  expect(codeOf(await vote)).toBe('event-cancelled')
})

it('refuses a member who signed out while their command waited for the lock', async () => {
  const { boardId, topics } = await aVote()
  const { claim, personId } = await aMember()
  accepted(await run(claim, boardId, { type: 'vote', topicId: topics[0] ?? '' }))

  const { vote } = await transaction(async (tx) => {
    await lockBoard(tx, boardId)
    const vote = run(claim, boardId, { type: 'vote', topicId: topics[1] ?? '' })
    await expect.poll(waitingForLocks).toBe(1)
    await tx.session.deleteMany({ where: { personId } })
    return { vote }
  })

  expect(codeOf(await vote)).toBe('signed-out')
})

it('knows who is signed in after another process has changed the board', async () => {
  const { boardId, guest, topics } = await aVote()
  const { claim, personId } = await aMember()
  const voteAfterOtherProcess = async (topicId = '') => {
    const command = aCommand({ type: 'vote', topicId })
    accepted(await new BoardQueues(() => undefined).push(boardId, { type: 'command', claim: guest, command }))
    return codeOf(await run(claim, boardId, { type: 'vote', topicId }))
  }

  expect(await voteAfterOtherProcess(topics[0])).toBe('accepted')
  await db().session.deleteMany({ where: { personId } })
  expect(await voteAfterOtherProcess(topics[1])).toBe('signed-out')
})

it('takes four statements for a member’s vote, as for a guest’s', async () => {
  const { boardId, guest, topics } = await aVote()
  const { claim: member } = await aMember()
  await aTopic(member, boardId)

  for (const claim of [member, guest]) {
    const vote = async () => accepted(await run(claim, boardId, { type: 'vote', topicId: topics[0] ?? '' }))
    // BEGIN, the lock, the write and COMMIT.
    expect(await statementsOf(vote)).toBe(4)
  }
})

it('hides the board of a draft from everyone but organizers', async () => {
  const boardId = await aBoard('draft')
  const { claim: organizer } = await aMember('Mo', 'organizer')
  const { claim: member } = await aMember('Mia')
  expect(codeOf(await run(member, boardId, { type: 'propose', title: 'Early' }))).toBe('no-such-board')
  expect(codeOf(await run(organizer, boardId, { type: 'propose', title: 'Early' }))).toBe('accepted')
})

it('saves a batch that finishes one topic and starts the next, whatever their ids', async () => {
  const moderator = (await aMember('Mo', 'organizer')).claim
  const boardId = await aBoard()
  const [second = '', first = ''] = [
    await aTopic(moderator, boardId, 'One'),
    await aTopic(moderator, boardId, 'Two'),
  ].sort()
  accepted(await run(moderator, boardId, { type: 'set-phase', phase: 'discussing' }))
  accepted(await run(moderator, boardId, { type: 'start-topic', topicId: first }))
  const intake = (command: BoardCommand): BoardRequest => ({ type: 'command', claim: moderator, command })
  const finish = aCommand(await asSeen(boardId, { type: 'finish-topic' }))
  const both = [intake(finish), intake(aCommand({ type: 'start-topic', topicId: second }))]
  // Without the queue, which would retry a failing batch one by one and hide the fault.
  const { answers } = await transaction((tx) => runCommandBatch(tx, boardId, both, null))
  expect(answers.map((answer) => answer.ok)).toEqual([true, true])
})

it('moves on by one topic when two moderators press Next topic at once, and saves its undo', async () => {
  const mo = (await aMember('Mo', 'organizer')).claim
  const olga = (await aMember('Olga', 'organizer')).claim
  const boardId = await aBoard()
  const tea = await aTopic(mo, boardId, 'Tea')
  const naps = await aTopic(olga, boardId, 'Naps')
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'discussing' }))
  accepted(await run(mo, boardId, { type: 'start-topic', topicId: tea }))
  const statuses = async () => {
    const topics = await db().topic.findMany({ where: { boardId }, orderBy: { position: 'asc' } })
    return topics.map(({ status }) => status)
  }

  const next = await asSeen(boardId, { type: 'next-topic', topicId: naps })
  const first = aCommand(next)
  const presses: BoardRequest[] = [
    { type: 'command', claim: mo, command: first },
    { type: 'command', claim: olga, command: aCommand(next) },
  ]
  const { answers } = await transaction((tx) => runCommandBatch(tx, boardId, presses, null))
  expect(answers.map(codeOf)).toEqual(['accepted', 'moved-on'])
  expect(await statuses()).toEqual(['discussed', 'discussing'])

  accepted(await run(olga, boardId, { type: 'undo', actId: first.id }))
  expect(await statuses()).toEqual(['discussing', 'open'])
})
