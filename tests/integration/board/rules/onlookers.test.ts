import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { POST as participantsRoute } from '#app/api/boards/[boardId]/participants/route'
import { joinBoard } from '#domains/board/commands'
import { clearBoardAttendance } from '#domains/board/commands-attendance'
import type { Claim } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { admissionCode } from '#domains/board/write/admission-code'
import { countAttendance } from '#domains/events/attendance/store'
import { getBoardExportFile } from '#domains/export/queries'
import { importFile } from '#domains/import/run/commands'
import { getOwnData } from '#domains/privacy/queries'
import { seedEmptySite } from '#domains/sample/seed'
import { db, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { Browser } from '#tests/integration/db/released-site'
import {
  accepted,
  aGuest,
  aMember,
  aTopic,
  codeOf,
  joins,
  run,
  stranger,
  watch,
} from '#tests/integration/support/board'
import { actorOf } from '#tests/integration/support/closed-meeting'
import { exported } from '#tests/integration/support/community'
import { anEvent, day, fromNow, hour } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

const secret = 'Größe & Söhne will let 40 people go'

/** A meeting with private notes that began ten minutes ago. */
async function aLiveMeeting({ hasNote = true } = {}) {
  const times = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })
  const { id } = await anEvent({ notesHidden: true, ...times(-600_000) })
  const { claim: host } = await aMember('Olga', 'organizer')
  const topicId = await aTopic(host, id)
  const send = async (command: Parameters<typeof run>[2], by = host) => codeOf(await run(by, id, command))
  const see = async (claim: Claim) => accepted(await getBoard(claim, id))
  if (hasNote) await send({ type: 'add-line', topicId, kind: 'note', text: secret })

  return {
    ...{ id, host, topicId, send, see },
    code: admissionCode(id, 0),
    startIn: (ms: number) => db().event.update({ where: { id }, data: times(ms) }),
    waiting: async (claim = host) => (await see(claim)).people.flatMap(({ waits, name }) => (waits ? name : [])),
    seat: (personId: string, status: 'going' | 'waitlisted' = 'going') =>
      db().rsvp.create({ data: { id: newId(), eventId: id, personId, status, queuedAt: new Date() } }),
    async scan(code: string, claim = stranger): Promise<Claim> {
      const { participantId, guest } = accepted(await joinBoard(claim, id, { id: newId(), name: 'Zoë', code }, null))
      return guest ? { sessionId: null, guest: participantId } : claim
    },
    /** Whether the board and its export have the note. They must agree. */
    async reads(claim: Claim) {
      const onBoard = JSON.stringify(await see(claim)).includes(secret)
      expect(accepted(await getBoardExportFile(claim, id, 'json')).text.includes(secret)).toBe(onBoard)
      return onBoard
    },
  }
}

const idOf = ({ guest }: Claim) => guest ?? ''

describe('someone who only types a name', () => {
  it('proposes, votes, rates and counts as having come, but reads no notes', async () => {
    const { id, topicId, send, see, reads } = await aLiveMeeting()
    const x = await aGuest(id, 'x')
    await aTopic(x, id, 'Mine')
    await send({ type: 'set-phase', phase: 'voting' })
    expect(await send({ type: 'vote', topicId }, x)).toBe('accepted')
    expect(await reads(x)).toBe(false)

    await send({ type: 'set-phase', phase: 'closed' })
    expect(await send({ type: 'rate', value: 4 }, x)).toBe('accepted')
    expect(await reads(x)).toBe(false)
    expect(await see(x)).toMatchObject({ kind: 'participant', notesWithheld: true, me: { tookPart: true } })
    expect(await countAttendance(db(), id)).toBe(2)
  })

  it('writes no note or takeaway, and can still remove an earlier note', async () => {
    const { id, host, topicId, send, see } = await aLiveMeeting({ hasNote: false })
    const x = await aGuest(id, 'x')
    const note = { kind: 'note', text: 'Mine' } as const
    await send({ type: 'change-settings', settings: { notesHidden: false } })
    expect(await send({ type: 'add-line', topicId, ...note }, x)).toBe('accepted')
    const lineId = (await see(host)).lines[0]?.id ?? ''

    await send({ type: 'change-settings', settings: { notesHidden: true } })
    expect(await send({ type: 'add-line', topicId, ...note }, x)).toBe('onlooker')
    expect(await send({ type: 'edit-line', lineId, ...note }, x)).toBe('onlooker')

    await send({ type: 'set-phase', phase: 'discussing' })
    await send({ type: 'start-topic', topicId })
    await send({ type: 'set-phase', phase: 'closed' })
    expect(await send({ type: 'set-takeaway', text: 'Mine' }, x)).toBe('onlooker')
    expect(await send({ type: 'add-topic-takeaway', topicId, text: 'Mine' }, x)).toBe('onlooker')
    expect(await send({ type: 'remove-line', lineId }, x)).toBe('accepted')
  })

  it('takes over only while the board has no notes, hidden ones included', async () => {
    const { id, topicId, host, code, send, see, scan } = await aLiveMeeting()
    const x = await aGuest(id, 'x')
    await send({ type: 'hide', what: 'line', targetId: (await see(host)).lines[0]?.id ?? '' })
    expect(await send({ type: 'take-over' }, x)).toBe('onlooker')
    expect(await send({ type: 'add-line', topicId, kind: 'note', text: 'More' })).toBe('accepted')
    expect(await send({ type: 'take-over' }, await scan(code))).toBe('accepted')

    const blank = await aLiveMeeting({ hasNote: false })
    expect(await blank.send({ type: 'take-over' }, await aGuest(blank.id))).toBe('accepted')
    expect(await blank.waiting()).toEqual([])
  })

  it('runs a table without its notes', async () => {
    const { id, topicId, send, reads } = await aLiveMeeting()
    const x = await aGuest(id, 'x')
    await send({ type: 'set-tables', count: 2 })
    await send({ type: 'set-phase', phase: 'discussing' })
    await send({ type: 'sit', table: 2 }, x)

    expect(await send({ type: 'start-topic', topicId, table: 2 }, x)).toBe('accepted')
    expect(await reads(x)).toBe(false)
  })

  it('gains nothing by signing in, and finds no action of the notes in their data', async () => {
    const { id, topicId, send, reads } = await aLiveMeeting()
    const mia = await aMember('Mia')
    const { guest } = await aGuest(id, 'x')
    await send({ type: 'add-line', topicId, kind: 'action', text: secret, ownerId: guest })
    const hasIt = async () => JSON.stringify(accepted(await getOwnData(actorOf(mia, 'member')))).includes(secret)

    expect([await reads({ ...mia.claim, guest }), await hasIt()]).toEqual([false, false])
    await send({ type: 'let-in', participantIds: [guest ?? ''] })
    expect([await reads(mia.claim), await hasIt()]).toEqual([true, true])
  })
})

describe('a member who takes part', () => {
  it('reads with a seat or an accepted role, but not from the waitlist or as a volunteer', async () => {
    const { id, seat, reads, waiting } = await aLiveMeeting()
    const [seated, speaker] = [await aMember('Sam'), await aMember('Pia')]
    const [waitlisted, volunteer] = [await aMember('Wes'), await aMember('Val')]
    await seat(seated.personId)
    await seat(waitlisted.personId, 'waitlisted')
    await db().eventRole.create({ data: { eventId: id, personId: speaker.personId, role: 'speaker', accepted: true } })
    await db().eventRole.create({ data: { eventId: id, personId: volunteer.personId, role: 'note-taker' } })
    const all = [seated, speaker, waitlisted, volunteer]
    for (const member of all) await joins(member, id)

    expect(await Promise.all(all.map(({ claim }) => reads(claim)))).toEqual([true, true, false, false])
    expect(await waiting()).toEqual(['Wes', 'Val'])
  })

  it('may begin with a note if they have a seat', async () => {
    const { topicId, seat, send } = await aLiveMeeting()
    const [seated, unseated] = [await aMember('Sam'), await aMember('Una')]
    await seat(seated.personId)

    const note = { type: 'add-line', topicId, kind: 'note', text: 'First' } as const
    expect([await send(note, seated.claim), await send(note, unseated.claim)]).toEqual(['accepted', 'onlooker'])
  })

  it('gains and loses the notes with a seat or a role, also on an open stream', async () => {
    const { id, seat } = await aLiveMeeting()
    const mia = await aMember('Mia')
    await joins(mia, id)
    const open = await watch(mia.claim, id)
    const kinds = () => open.seen.flatMap(({ event, id }) => (event === 'snapshot' ? id?.split('.')[1] : []))
    const role = { eventId: id, personId: mia.personId, role: 'host', accepted: true }
    const changes = [
      () => seat(mia.personId),
      () => db().rsvp.updateMany({ data: { status: 'cancelled' } }),
      () => db().eventRole.create({ data: role }),
      () => db().eventRole.deleteMany(),
    ]

    for (const [at, change] of changes.entries()) {
      await change()
      await open.until(() => kinds().length === at + 2)
    }
    open.close()
    expect(kinds()).toEqual(['onlooker', 'participant', 'onlooker', 'participant', 'onlooker'])
  })

  it('needs nothing more on a site for members only, also once that is public', async () => {
    await seedEmptySite('Tea')
    await db().site.updateMany({ data: { access: 'members' } })
    const { id, host, see, reads, waiting } = await aLiveMeeting()
    const mia = await aMember('Mia')
    await joins(mia, id)
    expect([await reads(mia.claim), await waiting(), (await see(host)).me?.code]).toEqual([true, [], undefined])

    await db().site.updateMany({ data: { access: 'public' } })
    expect(await reads(mia.claim)).toBe(true)
  })
})

describe('the room’s link', () => {
  it('opens the notes to a newcomer, and to an onlooker after closing', async () => {
    const { id, code, send, scan, reads, waiting } = await aLiveMeeting()
    const x = await aGuest(id, 'x')
    expect(await reads(await scan(code.toLowerCase()))).toBe(true)
    expect(await waiting()).toEqual(['x'])

    await send({ type: 'set-phase', phase: 'closed' })
    expect(await reads(await scan(code, x))).toBe(true)
  })

  it('opens them only once its holder takes part, and not after the event is postponed', async () => {
    const { id, code, startIn, scan, reads } = await aLiveMeeting()
    const comeBack = (claim: Claim) => joinBoard(claim, id, { id: newId(), name: 'Zoë', again: true }, null)
    await startIn(day)
    const early = await scan(code)
    expect(await reads(early)).toBe(false)

    await startIn(-60_000)
    accepted(await comeBack(early))
    expect(await reads(early)).toBe(true)

    await transaction((tx) => clearBoardAttendance(tx, id))
    accepted(await comeBack(early))
    expect(await reads(early)).toBe(false)
  })

  it('ends with Change code, which removes no reader', async () => {
    const { code, send, see, scan, reads } = await aLiveMeeting()
    const reader = await scan(code)
    await send({ type: 'renew-code' })

    expect([await reads(reader), await reads(await scan(code))]).toEqual([true, false])
    expect(await reads(await scan((await see(reader)).me?.code ?? ''))).toBe(true)
  })

  it('is given to readers only, also while the notes are public, and only to moderators if joining needs it', async () => {
    const { id, host, code, send, see, scan } = await aLiveMeeting()
    const viewers = [host, await scan(code), await aGuest(id, 'x'), stranger]
    const told = () => Promise.all(viewers.map(async (claim) => JSON.stringify(await see(claim)).includes(code)))
    expect(await told()).toEqual([true, true, false, false])

    await send({ type: 'change-settings', settings: { notesHidden: false } })
    expect(await told()).toEqual([true, true, false, false])

    await send({ type: 'change-settings', settings: { admission: 'code' } })
    expect(await told()).toEqual([true, false, false, false])
  })

  it('loses its code when it is pasted into a topic or a note', async () => {
    const { host, topicId, code, send, see } = await aLiveMeeting()
    const address = `https://meet.example.org/b/${(await see(host)).joinCode}`
    await send({ type: 'propose', title: `Join (${address}#${code})`, details: `${address}?table=2#${code}.` })
    await send({ type: 'add-line', topicId, kind: 'link', text: `${address}#${code}` })

    const { topics, lines } = await see(host)
    expect(topics.at(-1)).toMatchObject({ title: `Join (${address})`, details: `${address}?table=2.` })
    expect(lines.at(-1)?.text).toBe(address)
  })

  it('can’t be guessed at will by someone who has joined', async () => {
    const { id: boardId, code, waiting } = await aLiveMeeting()
    const browser = new Browser()
    const join = (more: object) => browser.call(participantsRoute, { boardId }, { id: newId(), name: 'x', ...more })
    await join({})

    for (let tries = 0; tries < 100; tries++) await join({ again: true, code: 'ABCDE-23456' })
    await join({ again: true, code })
    expect(await waiting()).toEqual(['x'])
  })
})

describe('letting in', () => {
  it('is for readers, who alone see who waits, and takes one command for all', async () => {
    const { id, code, send, scan, reads, waiting } = await aLiveMeeting()
    const reader = await scan(code)
    const [ana, bo, cy] = [await aGuest(id, 'Ana'), await aGuest(id, 'Bo'), await aGuest(id, 'Cy')]
    expect([await waiting(reader), await waiting(ana)]).toEqual([['Ana', 'Bo', 'Cy'], []])
    expect(await send({ type: 'let-in', participantIds: [idOf(ana)] }, ana)).toBe('onlooker')
    expect(await send({ type: 'let-in', participantIds: [newId()] }, reader)).toBe('no-such-participant')

    for (const _press of [1, 2])
      expect(await send({ type: 'let-in', participantIds: [ana, bo].map(idOf) }, reader)).toBe('accepted')
    expect(await Promise.all([ana, bo, cy].map(reads))).toEqual([true, true, false])
    expect(await waiting(ana)).toEqual(['Cy'])
  })

  it('sends the notes to an open stream, and leaves the moderator’s Undo alone', async () => {
    const { id, host, send, see } = await aLiveMeeting()
    const x = await aGuest(id, 'x')
    const open = await watch(x, id)
    await send({ type: 'lock-board' })
    await open.until(({ event }) => event === 'patch')
    expect(JSON.stringify(open.seen)).not.toContain(secret)
    const { undoable } = await see(host)

    await send({ type: 'let-in', participantIds: [idOf(x)] })
    await open.until((frame) => JSON.stringify(frame).includes(secret))
    open.close()
    expect(await see(host)).toMatchObject({ undoable, acts: [{ kind: 'lock-board' }, { kind: 'let-in' }] })
  })

  it('ends for someone who is removed, and outlasts a sign-in', async () => {
    const { id, code, send, scan, reads } = await aLiveMeeting()
    const [removed, { guest }, mia] = [await scan(code), await scan(code), await aMember('Mia')]
    await joins(mia, id)
    await send({ type: 'remove-participant', participantId: idOf(removed) })

    expect([await reads(removed), await reads({ ...mia.claim, guest })]).toEqual([false, true])
    expect(await send({ type: 'let-in', participantIds: [idOf(removed)] }, removed)).toBe('onlooker')
  })
})

it('stores that a name was turned down, whoever asks and however often its person joins', async () => {
  const { id, host, send, see, reads, waiting } = await aLiveMeeting()
  const x = await aGuest(id, 'x')
  await send({ type: 'turn-down', participantIds: [idOf(x)] })
  accepted(await joinBoard(x, id, { id: newId(), name: 'x', again: true }, null))

  expect([await waiting(), await reads(x)]).toEqual([[], false])
  expect((await see(host)).acts).toMatchObject([{ kind: 'turn-down', others: [idOf(x)] }])
  expect(JSON.stringify([(await see(x)).acts, await see(stranger)])).not.toContain(idOf(x))
})

it('takes the notes and the code from someone who is removed after closing, until that is undone', async () => {
  const { id, host, code, send, see, scan, reads } = await aLiveMeeting()
  const [wrong, x] = [await scan(code), await aGuest(id, 'x')]
  await send({ type: 'set-phase', phase: 'closed' })
  const open = await watch(wrong, id)
  const remove = { type: 'remove-participant', participantId: idOf(wrong) } as const

  expect([await send(remove), await reads(wrong)]).toEqual(['accepted', false])
  await open.until(({ event }) => event === 'bye')
  open.close()
  expect(await send({ type: 'undo', actId: (await see(host)).undoable ?? '' })).toBe('accepted')
  expect(await reads(wrong)).toBe(true)

  await send(remove)
  expect(await send({ type: 'renew-code' })).toBe('accepted')
  expect([await reads(await scan(code, x)), (await see(wrong)).me?.code]).toEqual([false, undefined])
  expect([await send({ ...remove, type: 'readmit-participant' }), await reads(wrong)]).toEqual(['accepted', true])
})

it('keeps the members who read a past meeting’s notes through an export, and its count', async () => {
  await seedEmptySite('Tea')
  const { id, code, send, startIn, seat, scan, reads } = await aLiveMeeting()
  const members = [await aMember('Scanned'), await aMember('Seated'), await aMember('Onlooker')] as const
  await scan(code, members[0].claim)
  await seat(members[1].personId)
  for (const member of members) await joins(member, id)
  await send({ type: 'set-phase', phase: 'closed' })
  await startIn(-day)

  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase(env().databaseUrl)
  await seedEmptySite('A new site')
  accepted(await importFile(null, { name: 'export.zip', bytes }, {}))

  const readsAfterImport = async ({ personId }: { personId: string }) => {
    const person = { connect: { email: `${personId}@example.org` } }
    const session = await db().session.create({
      data: { id: newId(), person, userAgent: '', expiresAt: fromNow(hour) },
    })
    return reads({ sessionId: session.id, guest: null })
  }
  expect(await Promise.all(members.map(readsAfterImport))).toEqual([true, true, false])
  expect(await countAttendance(db(), id)).toBe(4)
})
