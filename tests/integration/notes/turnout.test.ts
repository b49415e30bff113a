import { expect, it } from 'vitest'
import { getTopicCount, getTurnout } from '#domains/notes/feedback/turnout'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event, Person, Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import * as board from '#tests/integration/support/board'
import { statementsOf } from '#tests/integration/support/statements'
import { aMember, anEvent, aPerson, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { meetingRow } from '#tests/support/community/meeting'

const ago = (days: number) => ({ startsAt: fromNow(-days * day), endsAt: fromNow(-days * day + hour) })
const held = (days: number, change: Partial<Prisma.EventUncheckedCreateInput> = {}) =>
  anEvent({ mode: 'in-person', ...ago(days), ...change })

type Change = Partial<Prisma.RsvpUncheckedCreateInput>
const seat = ({ id: eventId }: Event, { id: personId }: Person, change: Change = {}) =>
  db().rsvp.create({ data: { id: newId(), eventId, personId, status: 'going', queuedAt: new Date(), ...change } })
const came = (event: Event, person: Person, change: Change = {}) =>
  seat(event, person, { cameAt: event.startsAt, ...change })
const notes = ({ id: eventId }: Event, count: number | null) =>
  db().notes.create({
    data: { eventId, markdown: '', tree: { type: 'root', children: [] }, status: 'published', came: count },
  })

async function community() {
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy] = await Promise.all([aPerson('Ana'), aPerson('Bo'), aPerson('Cy')])
  const rows = async (page = 1) =>
    (await getTurnout(olga, page)).events.map(({ event, ...rest }) => ({
      seats: event.going,
      came: event.came,
      ...rest,
    }))
  return { olga, ana, bo, cy, rows }
}

it('counts a first time once, at the first check-in, and not for a seat that stayed empty', async () => {
  const { ana, bo, cy, rows } = await community()
  const [first, second] = [await held(60), await held(30)]
  await Promise.all([came(first, ana), seat(first, bo), came(second, ana), came(second, bo), seat(second, cy)])
  expect(await rows()).toMatchObject([
    { seats: 3, came: 2, people: { returning: 1, first: 1 } },
    { seats: 2, came: 1, people: { returning: 0, first: 1 } },
  ])
})

it('has no count where no one was checked in, or only guests online at a hybrid event', async () => {
  const { ana, rows } = await community()
  await seat(await held(60), ana)
  await came(await held(90, { mode: 'hybrid' }), ana, { cameOnline: true })
  const uncounted = { seats: 1, came: null, people: null, topics: null, rating: null }
  expect(await rows()).toEqual([uncounted, uncounted])
})

it('counts walk-ins and plus-ones as people who came, but neither as new nor as returning', async () => {
  const { ana, rows } = await community()
  const event = await held(30)
  await came(event, ana, { plusOnes: 2 })
  await db().walkIn.create({ data: { id: newId(), eventId: event.id, name: 'Di', cameAt: event.startsAt } })
  expect(await rows()).toMatchObject([{ came: 4, people: { returning: 0, first: 1 } }])
})

it('calls no one new at the first check-in after imported events', async () => {
  const { ana, bo, rows } = await community()
  const imported = await held(400)
  await notes(imported, 14)
  await db().notesTopic.createMany({
    data: ['Raft', 'Paxos'].map((title, position) => ({ eventId: imported.id, position, title })),
  })
  await came(await held(60), ana)
  const latest = await held(30)
  await Promise.all([came(latest, ana), came(latest, bo)])
  expect(await rows()).toMatchObject([
    { came: 2, people: { returning: 1, first: 1 } },
    { came: 1, people: null },
    { seats: 0, came: 14, people: null, topics: 2 },
  ])
})

it('can’t tell for a guest who had a seat where no one counted, unless they took part on its board', async () => {
  const { ana, bo, cy, rows } = await community()
  await came(await held(90), cy)
  const uncounted = await db().event.update({ where: { id: await board.aBoard() }, data: ago(60) })
  await Promise.all([seat(uncounted, ana), seat(uncounted, bo)])
  await db().participant.create({
    data: { boardId: uncounted.id, id: newId(), personId: bo.id, name: 'Bo', joinedAt: new Date(), attended: true },
  })
  const latest = await held(30)
  await Promise.all([came(latest, ana), came(latest, bo)])
  expect((await rows())[0]).toMatchObject({ came: 2, people: { returning: 1, first: 0 } })
})

it('takes the number in the notes, and drops the split if more people were checked in', async () => {
  const { ana, bo, rows } = await community()
  const [first, second] = [await held(60), await held(30)]
  await Promise.all([came(first, ana), came(second, ana), came(second, bo), notes(first, 9), notes(second, 1)])
  expect(await rows()).toMatchObject([
    { came: 1, people: null },
    { came: 9, people: { returning: 0, first: 1 } },
  ])
})

it('no longer counts a person who was deleted', async () => {
  const { olga, ana, bo, rows } = await community()
  const [first, second] = [await held(60), await held(30)]
  await Promise.all([came(first, ana), came(second, ana), came(second, bo)])
  valued(await deletePersonAsOrganizer(olga, { personId: ana.id, email: ana.email, words: false }))
  expect(await rows()).toMatchObject([
    { seats: 1, came: 1, people: null },
    { seats: 0, came: null, people: null },
  ])
})

it('shows a rating from three people on', async () => {
  const { ana, bo, cy, rows } = await community()
  for (const event of [await held(60), await held(30)])
    await Promise.all([came(event, ana, { rating: 5 }), came(event, bo, { rating: 2 })])
  await came(await db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' } }), cy, { rating: 5 })
  expect((await rows()).map(({ rating }) => rating)).toEqual([null, 4])
})

it('counts proposed topics before an event, and discussed ones after it', async () => {
  const { olga, rows } = await community()
  const [id, mo] = [await board.aBoard(), await board.aMember('Mo', 'organizer')]
  for (const title of ['Tea', 'Naps', 'Spam']) await board.aTopic(mo.claim, id, title)
  await db().topic.updateMany({ where: { title: 'Spam' }, data: { status: 'removed' } })
  await db().topic.updateMany({ where: { title: 'Tea' }, data: { status: 'discussed' } })
  expect([await getTopicCount(olga, id), await getTopicCount(visitor, id)]).toEqual([2, 0])
  await db().event.update({ where: { id }, data: ago(1) })
  expect(await rows()).toMatchObject([{ topics: 1 }])
})

it('counts an unfinished topic that has run, if it or a topic merged into it has a note', async () => {
  const { rows } = await community()
  const [id, mo] = [await board.aBoard(), await board.aMember('Mo', 'organizer')]
  const send = async (command: Parameters<typeof board.run>[2]) => valued(await board.run(mo.claim, id, command))
  const [tea, chai, naps] = [
    await board.aTopic(mo.claim, id, 'Tea'),
    await board.aTopic(mo.claim, id, 'Chai'),
    await board.aTopic(mo.claim, id, 'Naps'),
  ]
  await board.aTopic(mo.claim, id, 'Without notes')
  for (const topicId of [chai, naps]) await send({ type: 'add-line', topicId, kind: 'note', text: 'Hot' })
  await send({ type: 'merge-topics', topicId: chai, intoId: tea })

  await db().topic.updateMany({ data: { spentMs: 5000 } })
  await db().event.update({ where: { id }, data: ago(1) })

  expect(await rows()).toMatchObject([{ topics: 2 }])
})

it('leaves out drafts and canceled or upcoming events, and is only for organizers', async () => {
  const { ana, rows } = await community()
  await Promise.all([came(await held(90, { status: 'cancelled' }), ana), held(60, { status: 'draft' }), anEvent()])
  await came(await held(30), ana)
  expect(await rows()).toMatchObject([{ people: { returning: 0, first: 1 } }])
  expect((await getTurnout(await aMember('Mia'), 1)).events).toEqual([])
})

it('needs as many statements for 1,000 events as for one, and pages through them', async () => {
  const { olga, ana, rows } = await community()
  await came(await held(2000), ana)
  await rows()
  const few = await statementsOf(() => rows())
  const more = Array.from({ length: 999 }, (_, at) => meetingRow(ago(at + 1)))
  await db().event.createMany({ data: more })
  await db().$executeRaw`
    INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "queuedAt", "cameAt")
    SELECT gen_random_uuid(), "id", ${ana.id}::uuid, 'going', now(), "startsAt" FROM "Event" ON CONFLICT DO NOTHING`
  expect(await statementsOf(() => rows())).toBe(few)
  expect((await rows()).map(({ people }) => people)).toEqual(Array(12).fill({ returning: 1, first: 0 }))
  expect(await getTurnout(olga, 999)).toMatchObject({ page: 84, pages: 84 })
  expect((await rows(84)).map(({ people }) => people?.first)).toEqual([0, 0, 0, 1])
})
