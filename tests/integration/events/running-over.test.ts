import { zipSync } from 'fflate'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Hub } from '#domains/board/live/hub'
import type { Meeting, Phase } from '#domains/board/model/state'
import { getBoard } from '#domains/board/queries'
import { lockBoard } from '#domains/board/store/read'
import { cancelEvent, editEvent } from '#domains/events/edit/commands'
import { getNextEvent } from '#domains/events/pages/queries'
import { requestRsvp, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { lockEvent } from '#domains/events/store'
import { importFile } from '#domains/import/run/commands'
import { startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { seedEmptySite } from '#domains/sample/seed'
import { visitor } from '#lib/auth/actor'
import { db, type Tx, transaction } from '#lib/db/client'
import { renderMarkdown } from '#lib/markdown/render'
import { stopListening } from '#lib/realtime/notify-and-listen'
import { singleton } from '#lib/singleton'
import { accepted, aGuestOfRoom, aMember, aTopic, codeOf, run, watch } from '#tests/integration/support/board'
import { actorOf } from '#tests/integration/support/closed-meeting'
import { exported } from '#tests/integration/support/community'
import { outbox } from '#tests/integration/support/mails'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { waitingForLocks } from '#tests/integration/support/statements'
import { setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { anEvent, aMember as aSignedIn } from '#tests/support/community/factories'

const date = '2031-03-06'
const at = (time: string) => new Date(`${date}T${time}Z`)
const skipTo = (time: string) => setClock(+at(time))
const plan = { date, startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }

shareMovingClock(`${date}T12:00Z`)

/** The process's connection for notifications leads to the worker's database, and other files still need it. */
function listenOnThisDatabase(): void {
  const listener = singleton('postgres-listener')
  const shared = listener.value
  listener.value = undefined
  onTestFinished(async () => {
    await stopListening()
    listener.value = shared
  })
}

/** An event from 18:00 to 19:00 with private notes, a guest and a topic. */
async function anEvening() {
  const { id, slug, title } = await anEvent({ ...plan, startsAt: at('18:00'), endsAt: at('19:00'), notesHidden: true })
  const olga = await aMember('Olga', 'organizer')
  const organizer = actorOf(olga, 'organizer')
  await db().session.updateMany({ data: { expiresAt: at('23:59') } })
  accepted(await rsvpAsMember(await aSignedIn('Ana'), id))
  const topicId = await aTopic(olga.claim, id)

  const row = () => db().event.findUniqueOrThrow({ where: { id } })
  const send = async (command: Parameters<typeof run>[2]) => accepted(await run(olga.claim, id, command))
  const input = (fields: object) => eventBody.parse({ title, mode: 'in-person', place: 'Room 1', ...plan, ...fields })
  return {
    ...{ id, slug, olga, organizer, topicId, send },
    overAt: async () => (await row()).overAt.toISOString().slice(11, 16),
    setPhase: (phase: Phase) => send({ type: 'set-phase', phase }),
    edit: async (fields: object) => editEvent(organizer, id, (await row()).revision, input(fields)),
    publish: async () => accepted(await publishAndSendNow(organizer, id, { markdown: '## Tea', revision: 0 })),
    async lateGuestTakesPart() {
      const guest = await aGuestOfRoom(id)
      return !accepted(await getBoard(guest, id)).notesWithheld
    },
  }
}

/** The same event at this time. It has draft notes, and its discussion began at 18:05. */
async function aDiscussionAt(time: string) {
  const evening = await anEvening()
  await skipTo('18:05')
  accepted(await startNotes(evening.organizer, evening.id))
  await evening.setPhase('discussing')
  await evening.send({ type: 'start-topic', topicId: evening.topicId })
  await skipTo(time)
  return evening
}

describe('a board that is running at the planned end', () => {
  it('keeps its event live for an hour, without any job or command', async () => {
    const { id, slug, overAt, lateGuestTakesPart } = await aDiscussionAt('19:12')
    const rsvp = async () => codeOf(await requestRsvp(slug, { name: 'Cy', email: 'cy@example.org' }))
    expect(await overAt()).toBe('20:00')
    expect(await getNextEvent(visitor)).toMatchObject({ id, endsAt: at('19:00').toISOString() })
    expect(await rsvp()).toBe('accepted')
    expect(await lateGuestTakesPart()).toBe(true)

    await skipTo('20:01')
    expect(await getNextEvent(visitor)).toBeNull()
    expect(await rsvp()).toBe('event-over')
    expect(await lateGuestTakesPart()).toBe(false)
  })

  it('may still be voting', async () => {
    const { setPhase, overAt } = await anEvening()
    await skipTo('17:58')
    await setPhase('voting')
    expect(await overAt()).toBe('20:00')
  })

  it.each(['reopen', 'undo'] as const)('ends the event by closing, and %s lets it run over again', async (type) => {
    const { setPhase, send, overAt, lateGuestTakesPart } = await aDiscussionAt('19:20')
    await setPhase('closed')
    expect(await overAt()).toBe('19:20')

    await skipTo('19:21')
    const act = await db().boardAct.findFirstOrThrow({ orderBy: { position: 'desc' } })
    await send(type === 'undo' ? { type, actId: act.id } : { type })
    expect(await overAt()).toBe('20:00')
    expect(await lateGuestTakesPart()).toBe(true)
    await setPhase('closed')
    expect(await overAt()).toBe('19:21')
  })

  it.each([
    { closed: '18:58', reopened: '19:01', hasNotes: false, over: '20:00' },
    { closed: '19:20', reopened: '20:01', hasNotes: false, over: '19:20' },
    { closed: '19:20', reopened: '19:25', hasNotes: true, over: '19:20' },
  ])(
    'is over at $over if closed at $closed and reopened at $reopened',
    async ({ closed, reopened, hasNotes, over }) => {
      const { setPhase, send, publish, overAt } = await aDiscussionAt(closed)
      await setPhase('closed')
      if (hasNotes) await publish()

      await skipTo(reopened)
      await send({ type: 'reopen' })
      expect(await overAt()).toBe(over)
    },
  )

  it('adds no more than the hour by closing later', async () => {
    const { setPhase, overAt } = await aDiscussionAt('22:00')
    await setPhase('closed')
    expect(await overAt()).toBe('20:00')
  })

  it('ends the event for good when its notes are published, and guests are thanked at once', async () => {
    const { id, organizer, publish, overAt } = await aDiscussionAt('19:20')
    await publish()
    await skipTo('19:21')
    await runDueJobs()
    expect(await outbox('event-thanks')).toHaveLength(1)

    accepted(await unpublishNotes(organizer, id, null))
    expect(await overAt()).toBe('19:20')
  })

  it('tells an open page when the event will be over', async () => {
    const { id, olga, setPhase } = await anEvening()
    await skipTo('18:05')
    listenOnThisDatabase()
    const central = new Hub()
    const page = await watch(olga.claim, id, { central })
    onTestFinished(() => {
      page.close()
      central.close()
    })
    const hears = (time: string) =>
      page.until(({ data }) => (data.meeting as Meeting | undefined)?.overAt?.includes(`T${time}`) === true)

    await setPhase('discussing')
    await hears('20:00')

    await skipTo('19:20')
    await setPhase('closed')
    await hears('19:20')
  })

  it('keeps its event’s end through an export and an import', async () => {
    await seedEmptySite('Tea')
    const { setPhase, overAt } = await aDiscussionAt('19:20')
    await setPhase('closed')
    await skipTo('19:30')
    const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
    await db().event.deleteMany()

    accepted(await importFile(null, { name: 'export.zip', bytes }, {}))
    expect(await overAt()).toBe('19:20')
  })
})

describe('an event ends as planned', () => {
  it('if its board starts only after the end', async () => {
    const { setPhase, overAt } = await anEvening()
    await skipTo('19:01')
    await setPhase('discussing')
    expect(await overAt()).toBe('19:00')
  })

  it('if its board was closed at the end, and is reopened after the extra hour', async () => {
    const { setPhase, send, overAt } = await aDiscussionAt('18:55')
    await setPhase('closed')
    await skipTo('20:01')
    await send({ type: 'reopen' })
    expect(await overAt()).toBe('19:00')
  })

  it('if its notes were published at the end', async () => {
    const { id, organizer, publish, overAt } = await aDiscussionAt('18:55')
    await publish()
    await skipTo('19:01')
    accepted(await unpublishNotes(organizer, id, null))
    expect(await overAt()).toBe('19:00')
  })

  it('if it was canceled', async () => {
    const { id, organizer, overAt } = await aDiscussionAt('18:55')
    accepted(await cancelEvent(organizer, id, 'Fire alarm'))
    expect(await overAt()).toBe('19:00')
  })
})

describe('editing an event', () => {
  it('can change its place and its end while it runs over', async () => {
    const { edit, overAt } = await aDiscussionAt('19:20')
    accepted(await edit({ place: 'The pub' }))
    expect(await overAt()).toBe('20:00')
    expect(await outbox('event-changed')).toHaveLength(1)

    accepted(await edit({ endTime: '19:30' }))
    expect(await overAt()).toBe('20:30')
  })

  it('can’t move it to another day while it runs over', async () => {
    const { edit } = await aDiscussionAt('19:20')
    expect(codeOf(await edit({ date: '2031-03-13' }))).toBe('invalid')
  })

  it('doesn’t revive it afterwards', async () => {
    const { edit, overAt } = await aDiscussionAt('20:10')
    accepted(await edit({ place: 'The pub' }))
    expect(await overAt()).toBe('20:00')
    expect(codeOf(await edit({ endTime: '20:30' }))).toBe('invalid')

    accepted(await edit({ endTime: '19:45' }))
    expect(await overAt()).toBe('19:45')
  })
})

describe('the event is locked first', () => {
  /** Holds the event until `work` waits for it, then takes the next lock. That deadlocks if `work` already has it. */
  async function runBehindEventLock(id: string, work: () => Promise<unknown>, lockNext: (tx: Tx) => Promise<unknown>) {
    const locked = Promise.withResolvers<void>()
    const holding = transaction(async (tx) => {
      await lockEvent(tx, id)
      locked.resolve()
      await expect.poll(waitingForLocks).toBe(1)
      // Fails before PostgreSQL finds the deadlock, after which a retry could hide it.
      await tx.$executeRaw`SET LOCAL lock_timeout = '100ms'`
      await lockNext(tx)
    })
    await Promise.all([holding, locked.promise.then(work)])
  }

  it('by starting the board', async () => {
    const { id, setPhase, overAt } = await anEvening()
    const start = () => setPhase('discussing')
    await runBehindEventLock(id, start, (tx) => lockBoard(tx, id))
    expect(await overAt()).toBe('20:00')
  })

  it('by taking a sentence back, which also writes to the notes', async () => {
    const { id, topicId, send, setPhase } = await aDiscussionAt('18:30')
    await send({ type: 'add-line', topicId, kind: 'takeaway', text: 'Green' })
    const { id: lineId } = await db().line.findFirstOrThrow()
    await setPhase('closed')
    await send({ type: 'set-takeaway', text: 'Brew' })

    for (const command of [{ type: 'remove-line', lineId }, { type: 'remove-takeaway' }] as const)
      await runBehindEventLock(
        id,
        () => send(command),
        (tx) => lockBoard(tx, id),
      )
    expect(await db().line.count({ where: { removed: false } })).toBe(0)
  })

  it('by publishing, unpublishing and importing notes', async () => {
    const { id, organizer, publish, overAt } = await aDiscussionAt('18:30')
    const lockNotes = (tx: Tx) => tx.$executeRaw`SELECT FROM "Notes" FOR UPDATE`
    await runBehindEventLock(id, publish, lockNotes)
    expect(await overAt()).toBe('19:00')

    await runBehindEventLock(id, () => unpublishNotes(organizer, id, null), lockNotes)
    expect(await overAt()).toBe('20:00')

    await db().event.updateMany({ data: { notesHidden: false } })
    const notes = { eventId: id, text: accepted(renderMarkdown('## Coffee')), publishedAt: new Date() }
    await runBehindEventLock(id, () => transaction((tx) => upsertManyNotes(tx, [notes])), lockNotes)
    expect(await overAt()).toBe('19:00')
  })
})
