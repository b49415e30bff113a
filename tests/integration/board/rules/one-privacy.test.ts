import { describe, expect, it } from 'vitest'
import { joinBoard, proposeTopicForMember } from '#domains/board/commands'
import type { Claim } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { addWalkIn } from '#domains/events/check-in/commands'
import { createEvent } from '#domains/events/edit/commands'
import { getLatestGuests } from '#domains/events/guests/queries'
import { eventBody } from '#domains/events/schema'
import { createSeries } from '#domains/events/series/commands'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { getBoardPrivacyInfo } from '#domains/notes/board-privacy'
import { seedEmptySite } from '#domains/sample/seed'
import { db, transaction } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { notify } from '#lib/realtime/notify-and-listen'
import { accepted, aGuest, aMember, aTopic, codeOf, run, stranger, watch } from '#tests/integration/support/board'
import { actorOf } from '#tests/integration/support/closed-meeting'
import { anEvent, day, fromNow, hour } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const running = (change: Partial<Prisma.EventUncheckedCreateInput>) =>
  anEvent({ startsAt: fromNow(-hour / 2), endsAt: fromNow(hour / 2), ...change })
const namesFor = async (claim: Claim, boardId: string) =>
  accepted(await getBoard(claim, boardId)).people.map(({ name }) => name)
const privately = { chathamHouse: true, notesHidden: true }

describe('an acting moderator', () => {
  async function takenOver(change: Partial<Prisma.EventUncheckedCreateInput>) {
    const { id } = await running(change)
    const deputy = await aGuest(id, 'Xavier')
    accepted(await run(deputy, id, { type: 'take-over' }))
    const set = async (settings: object, by = deputy) =>
      codeOf(await run(by, id, { type: 'change-settings', settings }))
    return { id, deputy, set, olga: (await aMember('Olga', 'organizer')).claim }
  }

  it('cannot lift the rule, publish the notes or admit more people, but can resend what is set', async () => {
    const { set, olga } = await takenOver(privately)
    expect(await set({ admission: 'members' })).toBe('accepted')
    for (const looser of [
      { chathamHouse: false },
      { notesHidden: false },
      { admission: 'guests' },
      { admission: 'code' },
    ])
      expect(await set(looser)).toBe('stays-private')
    expect(await set({ ...privately, admission: 'members', votesEach: 4 })).toBe('accepted')
    expect(await set({ chathamHouse: false }, olga)).toBe('accepted')
  })

  it('cannot unlock a private board or readmit anyone to it', async () => {
    const { id, deputy, olga } = await takenOver(privately)
    const participantId = (await aGuest(id, 'Spam')).guest ?? ''
    accepted(await run(olga, id, { type: 'remove-participant', participantId }))
    accepted(await run(olga, id, { type: 'lock-board' }))
    for (const command of [{ type: 'unlock-board' }, { type: 'readmit-participant', participantId }] as const)
      expect(codeOf(await run(deputy, id, command))).toBe('stays-private')
  })

  it('can undo only their own close', async () => {
    const { id, deputy, olga } = await takenOver({})
    const undoClose = async (closer: Claim) => {
      accepted(await run(closer, id, { type: 'set-phase', phase: 'closed' }))
      return codeOf(await run(deputy, id, { type: 'undo', actId: accepted(await getBoard(olga, id)).undoable ?? '' }))
    }
    expect(await undoClose(deputy)).toBe('accepted')
    expect(await undoClose(olga)).toBe('not-for-deputies')
  })

  it('cannot undo the rule', async () => {
    const { id, deputy, set, olga } = await takenOver({})
    await set({ chathamHouse: true }, olga)
    const actId = accepted(await getBoard(deputy, id)).undoable ?? ''
    expect(codeOf(await run(deputy, id, { type: 'undo', actId }))).toBe('stays-private')
  })
})

describe('under the Chatham House Rule', () => {
  it('proposing puts no one on the list of people, which is sorted by name', async () => {
    const { id } = await running({ chathamHouse: true })
    const [zora, max] = [await aMember('Zora'), await aMember('Max')]
    const author = { boardId: id, personId: zora.personId, name: 'Zora', nameHidden: false, going: true }
    accepted(
      await transaction((tx) => proposeTopicForMember(tx, { ...author, title: 'My burnout', commandId: newId() })),
    )
    await aTopic(max.claim, id)
    const [yan] = [await aGuest(id, 'Yan'), await aGuest(id, 'Abe')]
    expect(accepted(await getBoard(yan, id)).counts.people).toBe(2)
    expect(await namesFor((await aMember('Olga', 'organizer')).claim, id)).toEqual(['Abe', 'Yan'])
    expect(await db().participant.findFirst({ where: { name: 'Zora' } })).toMatchObject({ attended: false })
    accepted(await joinBoard(max.claim, id, { id: newId(), name: 'Max', watching: true }, null))
    expect(await namesFor(yan, id)).toEqual(['Abe', 'Max', 'Yan'])
  })

  it('nor among the names that the notes editor points out, until they vote', async () => {
    const { id } = await running({ chathamHouse: true })
    const [max, olga] = [await aMember('Max'), await aMember('Olga', 'organizer')]
    const topicId = await aTopic(max.claim, id)
    const names = async () => (await getBoardPrivacyInfo(actorOf(olga, 'organizer'), id))?.names
    expect(await names()).not.toContain('Max')
    accepted(await run(olga.claim, id, { type: 'set-phase', phase: 'voting' }))
    accepted(await run(max.claim, id, { type: 'vote', topicId }))
    expect(await names()).toContain('Max')
  })

  it('nor does starting to write a topic before the event', async () => {
    const { id } = await anEvent({ chathamHouse: true })
    accepted(await joinBoard((await aMember('Zora')).claim, id, { id: newId(), name: 'Zora', watching: true }, null))
    expect(await namesFor(await aGuest(id, 'Yan'), id)).toEqual(['Yan'])
  })

  it('removing someone leaves their topics, or the moderator would learn which are theirs', async () => {
    const { id } = await running({ chathamHouse: true })
    const zora = await aGuest(id, 'Zora')
    await aTopic(zora, id, 'My burnout')
    const { claim } = await aMember('Olga', 'organizer')
    accepted(await run(claim, id, { type: 'remove-participant', participantId: zora.guest ?? '', words: true }))
    expect(accepted(await getBoard(claim, id)).topics).toMatchObject([{ title: 'My burnout' }])
  })
})

describe('a private board that no one closed', () => {
  it('shows who was there only to people who took part, once the event is over', async () => {
    const { id } = await running({ chathamHouse: true })
    const zora = await aGuest(id, 'Zora')
    await db().event.update({ where: { id }, data: { startsAt: fromNow(-day), endsAt: fromNow(hour - day) } })
    const late = await aGuest(id, 'Late')
    expect([await namesFor(late, id), await namesFor(zora, id)]).toEqual([[], ['Late', 'Zora']])
  })

  it('takes the names from an open stream when the event ends', async () => {
    const { id } = await running({ chathamHouse: true })
    const { claim } = await aMember('Wes')
    accepted(await joinBoard(claim, id, { id: newId(), name: 'Wes', watching: true }, null))
    const stream = await watch(claim, id)
    expect((await stream.until(({ event }) => event === 'snapshot')).data.kind).toBe('participant')
    await db().event.update({ where: { id }, data: { endsAt: fromNow(-60_000) } })
    await transaction((tx) => notify(tx, 'quorum_board', id))
    const { data } = await stream.until(({ event, data }) => event === 'snapshot' && data.kind === 'public')
    expect(data.view).toMatchObject({ people: [] })
    stream.close()
  })
})

it('shows a moderator only the name that they typed beside a member’s address', async () => {
  const { id } = await running({})
  const [mo, zora] = [await aMember('Mo'), await aMember('Zora Private')]
  await db().eventModerator.create({ data: { eventId: id, personId: mo.personId } })
  const moderator = actorOf(mo, 'member')
  accepted(await addWalkIn(moderator, id, { id: newId(), name: 'Zora', email: `${zora.personId}@example.org` }))
  expect((await getLatestGuests(moderator, id)).names).toEqual(['Zora'])
  expect((await getBoardPrivacyInfo(moderator, id))?.names).toEqual(['Mo', 'Zora'])
  const organizer = actorOf(await aMember('Olga', 'organizer'), 'organizer')
  expect((await getBoardPrivacyInfo(organizer, id))?.names.toSorted()).toEqual(['Mo', 'Zora', 'Zora Private'])
})

describe('a copy', () => {
  const organizer = async () => actorOf(await aMember('Olga', 'organizer'), 'organizer')

  it('keeps the privacy, also when the site’s defaults are saved again', async () => {
    await seedEmptySite('Tea')
    await db().site.updateMany({ data: { chathamHouse: false, notesHidden: false } })
    const original = await anEvent(privately)
    const times = { date: '2099-01-05', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
    const input = eventBody.parse({ title: 'Copy', mode: 'in-person', place: 'Room 1', ...times })
    const { id } = accepted(await createEvent(await organizer(), input, original.id))
    await db().site.updateMany({ data: { chathamHouse: false, notesHidden: false } })
    expect(await db().event.findUnique({ where: { id } })).toMatchObject(privately)
  })

  it('keeps it in a series, even if one of its events is less private', async () => {
    const { id } = accepted(await createSeries(await organizer(), seriesInput(), (await anEvent(privately)).id))
    const next = async () => {
      await db().series.update({ where: { id }, data: { ahead: { increment: 1 } } })
      await createMissingEventsOfAllSeries()
      return db().event.findFirstOrThrow({ where: { seriesId: id }, orderBy: { startsAt: 'desc' } })
    }
    const fourth = await next()
    expect(fourth).toMatchObject(privately)
    await db().event.update({ where: { id: fourth.id }, data: { notesHidden: false } })
    expect(await next()).toMatchObject(privately)
  })
})

it('lets a guest correct their name, also on the closed board, unless a moderator has hidden it', async () => {
  const { id } = await running({})
  const [john, bo] = [await aGuest(id, 'Jhon'), await aGuest(id, 'Bo')]
  const { claim } = await aMember('Olga', 'organizer')
  accepted(await run(claim, id, { type: 'set-phase', phase: 'closed' }))
  accepted(await run(john, id, { type: 'change-name', name: 'John' }))
  expect(await namesFor(bo, id)).toEqual(['John', 'Bo', 'Olga'])
  accepted(await run(claim, id, { type: 'hide', what: 'person', targetId: john.guest ?? '' }))
  expect(codeOf(await run(john, id, { type: 'change-name', name: 'Rude' }))).toBe('name-hidden')
  expect(await namesFor(bo, id)).toEqual(['Someone', 'Bo', 'Olga'])
  expect(codeOf(await run(stranger, id, { type: 'change-name', name: 'Eve' }))).toBe('not-joined')
})
