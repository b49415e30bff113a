import { describe, expect, it } from 'vitest'
import { Hub } from '#domains/board/live/hub'
import { getBoard } from '#domains/board/queries'
import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import { countAttendance } from '#domains/events/attendance/store'
import { closeBoardForNotes } from '#domains/notes/editing/commands-close-board'
import { getNotesForEditor } from '#domains/notes/queries'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aRunningMeeting } from '#tests/integration/notes/drafted-meeting'
import { aBoard, accepted, aGuest, aTopic, codeOf, run, watch } from '#tests/integration/support/board'
import { outbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { day, hour } from '#tests/support/community/factories'

/** Moves the event, its commands and its timer into the past. */
async function letTimePass(boardId: string, ms: number): Promise<void> {
  const seconds = ms / 1000
  await db().$executeRaw`
    WITH event AS (
      UPDATE "Event" SET "startsAt" = "startsAt" - make_interval(secs => ${seconds}),
        "endsAt" = "endsAt" - make_interval(secs => ${seconds}) WHERE "id" = ${boardId}::uuid
    ), commands AS (
      UPDATE "BoardCommand" SET "at" = "at" - make_interval(secs => ${seconds}) WHERE "boardId" = ${boardId}::uuid
    )
    UPDATE "Board" SET "version" = "version" + 1, "clockStartedAt" = "clockStartedAt" - make_interval(secs => ${seconds}),
      "timeboxEndsAt" = "timeboxEndsAt" - make_interval(secs => ${seconds}) WHERE "id" = ${boardId}::uuid`
}

/** Everyone left during the first topic, at the end of the event. That was `ms` ago. */
async function aMeetingLeftOpen(ms: number) {
  const meeting = await aRunningMeeting()
  const { eventId } = meeting
  await db().event.update({
    where: { id: eventId },
    data: { startsAt: new Date(Date.now() - hour), endsAt: new Date() },
  })
  await letTimePass(eventId, ms)

  const stage = async () => (await db().board.findUniqueOrThrow({ where: { id: eventId } })).stage
  return { ...meeting, stage }
}

const tomorrow = () => ({ startsAt: new Date(Date.now() + day), endsAt: new Date(Date.now() + day + hour) })

const runSchedule = () => workers['close-boards-left-open']({}, { attempt: 1, last: false })

async function draftRecipients(): Promise<string[]> {
  await runDueJobs()
  const people = await db().person.findMany()
  const nameOf = (address: string) => people.find(({ email }) => email === address)?.name ?? address
  return (await outbox('notes-drafted')).map(({ recipient }) => nameOf(recipient)).sort()
}

describe('a forgotten board', () => {
  it('closes three hours after the end, with the draft, its email and the left-over topics', async () => {
    const { eventId, stage, draft } = await aMeetingLeftOpen(2.9 * hour)
    const nextId = await aBoard()
    await db().event.update({ where: { id: nextId }, data: tomorrow() })
    await runSchedule()
    expect(await stage()).toBe('running')

    await letTimePass(eventId, 0.2 * hour)
    await runSchedule()

    expect(await draftRecipients()).toEqual(['Mo', 'Olga'])
    expect(await draft()).toMatch(/## Rooms\n\n[^\n]*\b5 minutes[\s\S]*Zora/)
    expect(await readTopicsToCarryOver(db(), nextId)).toMatchObject([{ title: 'Fraud' }])
  })

  it('closes once with several workers, and shows that to an open page', async () => {
    const { eventId, zora } = await aMeetingLeftOpen(4 * hour)
    const central = new Hub()
    const page = await watch(zora.claim, eventId, { central })

    await Promise.all([runSchedule(), runSchedule(), runSchedule()])

    await page.until(({ data }) => JSON.stringify(data).includes('auto-closed'))
    page.close()
    central.close()
    expect(await db().boardCommand.count({ where: { type: 'auto-close' } })).toBe(1)
    expect(await draftRecipients()).toEqual(['Mo', 'Olga'])
  })

  it('still takes a topic, and then waits for an hour', async () => {
    const { eventId, stage } = await aMeetingLeftOpen(day / 2)
    await aTopic(await aGuest(eventId), eventId, 'Late')

    await letTimePass(eventId, 0.9 * hour)
    await runSchedule()
    expect(await stage()).toBe('running')

    await letTimePass(eventId, 0.2 * hour)
    await runSchedule()
    expect(await stage()).toBe('closed')
  })

  it('doesn’t wait for timers, or for people who only open it', async () => {
    const { eventId, zora, stage } = await aMeetingLeftOpen(day / 2)
    await getBoard(zora.claim, eventId)
    await aGuest(eventId)
    expect(await db().boardCommand.count({ where: { type: 'time-up' } })).toBe(1)

    await runSchedule()

    expect(await stage()).toBe('closed')
  })

  it('doesn’t wait for a page that marks its voter as done', async () => {
    const { eventId, zora, send, stage } = await aMeetingLeftOpen(0)
    await send({ type: 'finish-topic' })
    await send({ type: 'set-phase', phase: 'voting' })
    await letTimePass(eventId, day / 2)
    accepted(await run(zora.claim, eventId, { type: 'set-done', done: true }))

    await runSchedule()

    expect(await stage()).toBe('closed')
  })

  it.each(['reopen', 'undo'] as const)('stays open for another quiet hour after %s', async (how) => {
    const { eventId, send, undo, stage } = await aMeetingLeftOpen(4 * hour)
    await runSchedule()
    await runDueJobs()

    await (how === 'undo' ? undo() : send({ type: 'reopen' }))
    await runSchedule()
    expect(await stage()).toBe('running')

    await letTimePass(eventId, 1.1 * hour)
    await runSchedule()
    expect(await stage()).toBe('closed')
  })

  it.each([
    ['closed', 6.9 * day, 'published'],
    ['running', 7.1 * day, 'published'],
    ['running', day, 'cancelled'],
    ['running', day, 'draft'],
  ] as const)('is %s when the worker starts %i ms after a %s event', async (expected, ms, status) => {
    const { eventId, stage } = await aMeetingLeftOpen(ms)
    await db().event.update({ where: { id: eventId }, data: { status } })

    await runSchedule()

    expect(await stage()).toBe(expected)
  })

  it('keeps the Chatham House Rule, the count of who came, and when the event was over', async () => {
    const { eventId, send, draft } = await aMeetingLeftOpen(0)
    await send({ type: 'change-settings', settings: { chathamHouse: true } })
    await db().participant.updateMany({ data: { attended: true } })
    await letTimePass(eventId, day)

    await runSchedule()
    await runDueJobs()

    expect(await draft()).toContain('Book the room')
    expect(await draft()).not.toContain('Zora')
    expect(await countAttendance(db(), eventId)).toBe(2)
    const { overAt, endsAt } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
    expect(overAt).toEqual(endsAt)
  })
})

describe('the button on the page of the notes', () => {
  it('closes the board, and has the draft ready without the worker', async () => {
    const { eventId, olga, organizer, organizerActor, draft } = await aMeetingLeftOpen(30 * day)
    expect(await organizerActor()).toMatchObject({ notes: null, mayCloseBoard: true })

    for (const _twice of [1, 2]) accepted(await closeBoardForNotes(organizer, eventId))

    expect(await draft()).toMatch(/## Rooms\n\n[^\n]*\b5 minutes/)
    expect(await organizerActor()).toMatchObject({ board: 'closed', mayCloseBoard: false })
    expect(await draftRecipients()).toEqual(['Mo', 'Olga'])
    const { acts, me } = accepted(await getBoard(olga.claim, eventId))
    expect(acts.at(-1)).toMatchObject({ kind: 'phase-closed', by: me?.id })
  })

  it('keeps saved notes of a reopened board, and adds no one to the board', async () => {
    const { eventId, moderator, close, save, send, draft, stage } = await aMeetingLeftOpen(hour)
    await close()
    await save('My own words')
    await send({ type: 'reopen' })
    expect(accepted(await getNotesForEditor(moderator, eventId)).mayCloseBoard).toBe(true)

    accepted(await closeBoardForNotes(moderator, eventId))

    expect(await stage()).toBe('closed')
    expect(await draft()).toBe('My own words')
    expect(await db().participant.count({ where: { name: 'Mo' } })).toBe(0)
  })

  it('is not for note-takers, members or visitors', async () => {
    const { eventId, member, stage } = await aMeetingLeftOpen(hour)
    const personId = member.kind === 'member' ? member.id : ''
    await db().eventRole.create({ data: { eventId, personId, role: 'note-taker', accepted: true } })

    expect(accepted(await getNotesForEditor(member, eventId)).mayCloseBoard).toBe(false)
    expect(codeOf(await closeBoardForNotes(member, eventId))).toBe('not-moderator')
    expect(codeOf(await closeBoardForNotes(visitor, eventId))).toBe('not-moderator')
    expect(await stage()).toBe('running')
  })

  it.each([
    ['event-cancelled', { status: 'cancelled' }],
    ['meeting-ahead', tomorrow()],
  ] as const)('is refused with %s if the event has changed since', async (code, data) => {
    const { eventId, organizer, organizerActor, stage } = await aMeetingLeftOpen(hour)
    await db().event.update({ where: { id: eventId }, data })

    expect((await organizerActor()).mayCloseBoard).toBe(false)
    expect(codeOf(await closeBoardForNotes(organizer, eventId))).toBe(code)
    expect(await stage()).toBe('running')
  })
})
