import { expect, it } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import { carryOverTopicForMember } from '#domains/board/commands-carry-over'
import { getCarryOverTopicTitles, getEarlierTopics } from '#domains/board/queries-carry-over'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { db, transaction } from '#lib/db/client'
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

/** Moves a board's meeting to a day relative to today. Each run uses its own years. */
async function on(boardId: string, days: number): Promise<string> {
  const startsAt = new Date(Date.now() + days * 86_400_000)
  const date = startsAt.toISOString().slice(0, 10)
  await db().event.update({ where: { id: boardId }, data: { startsAt, date } })
  return boardId
}

/** Other tests leave topics behind that can be carried over, too. Only those of these boards count. */
const of = (boards: readonly string[]) => (topic: { boardId: string }) => boards.includes(topic.boardId)

/**
 * A board that was closed some days ago, with Ana's "Tea" (3 votes), Bo's anonymous "Naps" and a guest's "Cats"; and
 * the next board.
 */
async function twoMeetings(daysAgo = 30) {
  const old = await on(await aBoard(), -daysAgo)
  const next = await on(await aBoard(), 7)
  const [mo, ana, bo] = [await aMember('Mo', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  const tea = await aTopic(ana.claim, old, 'Tea')
  const naps = aCommand({ type: 'propose', title: 'Naps', anonymous: true })
  await joins(bo, old)
  accepted(await runBoardCommand(bo.claim, old, naps))
  const cats = await aTopic(await aGuest(old, 'Cy'), old, 'Cats')
  for (const { claim } of [ana, bo, mo]) accepted(await run(claim, old, { type: 'vote', topicId: tea }))
  accepted(await run(mo.claim, old, { type: 'set-phase', phase: 'closed' }))
  const bring = (who: typeof ana, topicId: string, onto = next) =>
    run(who.claim, onto, { type: 'carry-in', fromBoardId: old, fromTopicId: topicId })
  const waiting = async (claim = ana.claim, onto = next) =>
    accepted(await getEarlierTopics(claim, onto)).waiting.filter(of([old]))
  return { old, next, mo, ana, bo, tea, naps: naps.id, cats, bring, waiting }
}

it('offers the topics with the most votes first, also those of an older meeting or from the end of a long list', async () => {
  const { next, mo, ana } = await twoMeetings()
  const later = await on(await aBoard(), -10)
  const leftover = await aTopic(mo.claim, later, 'No votes')
  const best = await aTopic(mo.claim, later, 'One vote')
  accepted(await run(ana.claim, later, { type: 'vote', topicId: best }))
  accepted(await run(mo.claim, later, { type: 'set-phase', phase: 'closed' }))
  const offered = async () => {
    const titles = accepted(await getEarlierTopics(stranger, next)).waiting.map(({ title }) => title)
    expect((await getCarryOverTopicTitles(next)).map(({ title }) => title)).toEqual(titles)
    return titles
  }
  expect(await offered()).toEqual(['Tea', 'One vote', 'No votes', 'Naps', 'Cats'])
  const row = await db().topic.findFirstOrThrow({ where: { id: leftover } })
  await db().topic.createMany({ data: Array.from({ length: 25 }, (_, at) => ({ ...row, id: newId(), position: -at })) })
  expect((await offered())[0]).toBe('One vote')
})

it('offers remaining topics with their author and votes, and marks those of the viewer', async () => {
  const { old, next, ana, bo, mo, tea, naps, cats, waiting, bring } = await twoMeetings()
  accepted(await run(ana.claim, next, { type: 'propose', title: 'Something' }))
  expect(await waiting()).toMatchObject([
    { topicId: tea, title: 'Tea', by: 'Ana', mine: true, meetings: [{ votes: 3, notes: false }] },
    { topicId: naps, title: 'Naps', anonymous: true },
    { topicId: cats, by: 'Cy', guest: true },
  ])
  expect((await waiting())[1]).not.toHaveProperty('mine')
  expect((await waiting(bo.claim)).find(({ topicId }) => topicId === naps)).toMatchObject({ mine: true })
  expect(JSON.stringify(await waiting(stranger))).not.toMatch(/"by"|Ana|Cy/)
  accepted(await run(mo.claim, old, { type: 'drop-topic', topicId: cats }))
  accepted(await run(mo.claim, old, { type: 'hide', what: 'topic', targetId: naps }))
  expect((await waiting()).map(({ title }) => title)).toEqual(['Tea'])
  expect(codeOf(await bring(ana, naps))).toBe('no-such-earlier-topic')
})

it('does not show texts that a moderator has hidden on either board, nor votes that are hidden again', async () => {
  const { old, next, ana, mo, tea, bring } = await twoMeetings()
  accepted(await bring(ana, tea))
  const here = await db().topic.findFirstOrThrow({ where: { boardId: next, carriedTopicId: tea } })
  const edit = { type: 'edit-topic', topicId: here.id, title: 'Coffee' } as const
  accepted(await run(ana.claim, next, edit))
  const origin = async (claim = stranger) =>
    accepted(await getEarlierTopics(claim, next)).carried.find(({ topicId }) => topicId === tea)
  expect(await origin()).toMatchObject({ title: 'Tea', meetings: [{ votes: 3 }] })
  for (const [boardId, targetId] of [
    [next, here.id],
    [old, tea],
  ] as const) {
    accepted(await run(mo.claim, boardId, { type: 'hide', what: 'topic', targetId }))
    for (const claim of [stranger, mo.claim]) expect(await origin(claim)).not.toHaveProperty('title')
    accepted(await run(mo.claim, boardId, { type: 'restore', what: 'topic', targetId }))
    expect(await origin()).toMatchObject({ title: 'Tea' })
  }
  await db().board.update({ where: { id: old }, data: { stage: 'running', voting: true, votesHidden: true } })
  expect(await origin()).toMatchObject({ meetings: [{ votes: 0 }] })
  const collecting = { phase: 'collecting', voting: false, sealed: true } as const
  await db().board.update({ where: { id: old }, data: collecting })
  expect(await origin()).toMatchObject({ meetings: [{ votes: 0 }] })
})

it('offers a topic under its current title, whatever happened to the earlier one', async () => {
  const { old, next, bo, mo, tea, bring } = await twoMeetings()
  accepted(await bring(bo, tea))
  const here = await db().topic.findFirstOrThrow({ where: { boardId: next, carriedTopicId: tea } })
  accepted(await run(bo.claim, next, { type: 'edit-topic', topicId: here.id, title: 'Coffee' }))
  accepted(await run(mo.claim, next, { type: 'set-phase', phase: 'closed' }))
  accepted(await run(mo.claim, old, { type: 'hide', what: 'topic', targetId: tea }))
  const third = await on(await aBoard(), 36)
  const { waiting } = accepted(await getEarlierTopics(mo.claim, third))
  expect(waiting.find(({ topicId }) => topicId === here.id)).toMatchObject({ title: 'Coffee', by: 'Ana' })
  expect(JSON.stringify(waiting.filter(of([old, next])))).not.toContain('Tea')
})

it('gives a topic to one of two people or boards that ask at the same time, and tells the other why', async () => {
  const { old, next, ana, bo, mo, tea, cats, bring, waiting } = await twoMeetings()
  const other = await on(await aBoard(), 8)
  const people = await Promise.all([bring(bo, cats), bring(mo, cats)])
  expect(people.map(codeOf).sort()).toEqual(['accepted', 'taken-already'])
  const boards = await Promise.all([bring(ana, tea), bring(bo, tea, other)])
  expect(boards.map(codeOf).sort()).toEqual(['accepted', 'taken-already'])
  expect(await db().topic.count({ where: { carriedBoardId: old, carriedTopicId: tea } })).toBe(1)
  expect(await waiting()).toHaveLength(1)
  // Ana sees no names if Bo was faster, because then she has not joined this board.
  const { carried } = accepted(await getEarlierTopics(mo.claim, next))
  expect(carried.find(({ topicId }) => topicId === cats)).toMatchObject({ by: 'Cy', guest: true, title: 'Cats' })
})

it('makes a second board wait until the first one has decided', async () => {
  const { old, next, ana, bo, tea, bring } = await twoMeetings()
  const other = await on(await aBoard(), 8)
  const from = { boardId: old, topicId: tea }
  const person = { id: ana.personId, name: 'Ana', nameHidden: false }
  const second = await transaction(async (tx) => {
    accepted(await carryOverTopicForMember(tx, { eventId: next, person, from, going: true, id: newId() }))
    let settled = false
    const answer = bring(bo, tea, other).finally(() => {
      settled = true
    })
    const waits = async () => {
      const rows = await db().$queryRaw<unknown[]>`
        SELECT 1 FROM pg_stat_activity WHERE "wait_event_type" = 'Lock' AND "query" LIKE '%FOR NO KEY UPDATE OF t%'
          AND "datname" = current_database()`
      return rows.length > 0
    }
    while (!settled && !(await waits())) await new Promise(setImmediate)
    expect(settled).toBe(false)
    return { answer }
  })
  expect(codeOf(await second.answer)).toBe('taken-already')
})

it('repeats the answer to a repeated command', async () => {
  const { old, next, bo, tea } = await twoMeetings()
  const command = aCommand({ type: 'carry-in', fromBoardId: old, fromTopicId: tea })
  const first = accepted(await runBoardCommand(bo.claim, next, command))
  expect(accepted(await runBoardCommand(bo.claim, next, command))).toEqual(first)
})

it('offers a topic again after it was withdrawn or its meeting canceled, but does not restore it by undo once another board has it', async () => {
  const { next, ana, bo, mo, tea, bring, waiting } = await twoMeetings()
  const other = await on(await aBoard(), 9)
  accepted(await bring(bo, tea))
  const here = await db().topic.findFirstOrThrow({ where: { boardId: next, carriedTopicId: tea } })
  accepted(await run(bo.claim, next, { type: 'withdraw-topic', topicId: here.id }))
  expect(await waiting()).toHaveLength(3)
  accepted(await bring(bo, tea))
  const again = await db().topic.findFirstOrThrow({
    where: { boardId: next, carriedTopicId: tea, status: { not: 'removed' } },
  })
  const removing = aCommand({ type: 'remove-topic', topicId: again.id })
  accepted(await runBoardCommand(mo.claim, next, removing))
  accepted(await bring(ana, tea, other))
  expect(codeOf(await run(mo.claim, next, { type: 'undo', actId: removing.id }))).toBe('taken-already')
  await db().event.update({ where: { id: other }, data: { status: 'cancelled' } })
  expect(await waiting()).toHaveLength(3)
  expect(codeOf(await run(mo.claim, next, { type: 'undo', actId: removing.id }))).toBe('accepted')
})

it('shows the history of a topic over several meetings', async () => {
  const { old, next, bo, mo, tea, bring } = await twoMeetings()
  accepted(await bring(bo, tea))
  const here = await db().topic.findFirstOrThrow({ where: { boardId: next, carriedTopicId: tea } })
  accepted(await run(mo.claim, next, { type: 'vote', topicId: here.id }))
  accepted(await run(mo.claim, next, { type: 'set-phase', phase: 'closed' }))
  const third = await on(await aBoard(), 35)
  accepted(await run(mo.claim, third, { type: 'propose', title: 'Something' }))
  const { waiting } = accepted(await getEarlierTopics(mo.claim, third))
  expect(waiting.filter(of([old, next])).map(({ topicId }) => topicId)).not.toContain(tea)
  expect(waiting.find(({ topicId }) => topicId === here.id)).toMatchObject({
    ...{ by: 'Ana', title: 'Tea', boardId: next },
    meetings: [{ votes: 3 }, { votes: 1 }],
  })
})

it('offers topics for a year, from closed boards of meetings that took place before this one', async () => {
  const { old, next, waiting } = await twoMeetings()
  expect(await waiting()).toHaveLength(3)
  expect(accepted(await getEarlierTopics(stranger, await on(await aBoard(), -31))).waiting.filter(of([old]))).toEqual(
    [],
  )
  await on(old, -360)
  expect(await waiting()).toEqual([])
  await on(old, -300)
  expect(await waiting()).toHaveLength(3)
  await db().event.update({ where: { id: old }, data: { status: 'cancelled' } })
  expect(await waiting()).toEqual([])
  await db().event.update({ where: { id: old }, data: { status: 'published' } })
  await db().board.update({ where: { id: old }, data: { stage: 'running' } })
  expect(await waiting()).toEqual([])
  expect(accepted(await getEarlierTopics(stranger, next)).carried).toEqual([])
})

it('keeps the text of an anonymous topic whose author is deleted, here and on boards that it was carried over to', async () => {
  const { old, next, bo, mo, naps, bring } = await twoMeetings()
  accepted(await bring(mo, naps))
  const email = `${bo.personId}@example.org`
  const actor = { kind: 'member', id: bo.personId, name: '', email, role: 'member', timeZone: null }
  accepted(await deleteOwnAccount({ ...actor, sessionId: bo.claim.sessionId ?? '' } as never, { email, words: true }))
  const titles = await db().topic.findMany({ where: { boardId: { in: [old, next] } }, select: { title: true } })
  expect(titles.map(({ title }) => title).sort()).toEqual(['Cats', 'Naps', 'Naps', 'Tea'])
})

it('deletes name and texts of a deleted person on the next board, too, and lists them in their data export', async () => {
  const { next, ana, bo, tea, bring } = await twoMeetings()
  accepted(await bring(bo, tea))
  const cy = await aMember('Dee')
  accepted(await run(cy.claim, next, { type: 'propose', title: 'Else' }))
  const originFor = async () =>
    accepted(await getEarlierTopics(bo.claim, next)).carried.find(({ topicId }) => topicId === tea)
  expect(await originFor()).toMatchObject({ by: 'Ana' })
  const email = `${ana.personId}@example.org`
  const actor = (who: typeof ana) =>
    ({
      ...{ kind: 'member', id: who.personId, name: '', email: `${who.personId}@example.org`, role: 'member' },
      ...{ sessionId: who.claim.sessionId ?? '', timeZone: null },
    }) as never
  const { boards } = accepted(await getOwnData(actor(bo))) as never as { boards: { topics: object[] }[] }
  expect(boards.flatMap(({ topics }) => topics)).toContainEqual(
    expect.objectContaining({ title: 'Tea', carriedOverFrom: expect.objectContaining({ title: expect.any(String) }) }),
  )
  accepted(await deleteOwnAccount(actor(ana), { email, words: true }))
  expect(await originFor()).not.toHaveProperty('by')
  const { topic } = db()
  expect(await topic.findFirst({ where: { boardId: next, carriedTopicId: tea } })).toMatchObject({
    ...{ title: 'Taken back by its author', details: '' },
  })
})
