import { describe, expect, it } from 'vitest'
import type { Claim } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { getBoardExportFile } from '#domains/export/queries'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aGuest, aMember, joins, run, stranger } from '#tests/integration/support/board'
import { anEvent, fromNow, hour } from '#tests/support/community/factories'

/** Voting at a hybrid event. Noor came by her link to the call, and Ana through the door. */
async function aHybridVote(change: object = {}) {
  const times = { startsAt: fromNow(-hour / 2), endsAt: fromNow(hour / 2) }
  const { id: boardId } = await anEvent({ ...times, mode: 'hybrid', place: 'Room 1', ...change })
  const olga = await aMember('Olga', 'organizer')
  accepted(await run(olga.claim, boardId, { type: 'set-phase', phase: 'voting' }))

  const page = async (claim: Claim) => accepted(await getBoard(claim, boardId))
  async function arrive(name: string, cameOnline: boolean) {
    const member = await aMember(name)
    const seat = { id: newId(), eventId: boardId, personId: member.personId, queuedAt: new Date() }
    await db().rsvp.create({ data: { ...seat, status: 'going', cameAt: new Date(), cameOnline } })
    await joins(member, boardId)
    return { ...member, id: (await page(member.claim)).me?.id ?? '' }
  }

  return { boardId, olga, page, noor: await arrive('Noor', true), ana: await arrive('Ana', false) }
}

it('votes wait a minute for a caller, and all evening for a locked phone in the room', async () => {
  const { boardId, page } = await aHybridVote()
  const lastSeen = (ms: number) =>
    db().participant.updateMany({ where: { boardId }, data: { joinedAt: fromNow(-hour / 2), seenAt: fromNow(-ms) } })

  await lastSeen(25_000)
  expect((await page(stranger)).inRoom).toBe(3)
  await lastSeen(61_000)
  expect((await page(stranger)).inRoom).toBe(2)
})

it('marks a caller who has left as absent, but no locked phone, and only for those who may know callers', async () => {
  const { olga, noor, ana, page } = await aHybridVote()
  const { absent } = await page(olga.claim)
  expect(absent).toContain(noor.id)
  expect(absent).not.toContain(ana.id)
  expect(await page(ana.claim)).not.toHaveProperty('absent')
})

describe('who is on the call', () => {
  it('is known to organizers and the event’s moderators', async () => {
    const { boardId, olga, noor, page } = await aHybridVote()
    const mia = await aMember('Mia')
    await db().eventModerator.create({ data: { eventId: boardId, personId: mia.personId } })

    for (const { claim } of [olga, mia]) expect((await page(claim)).onCall).toEqual([noor.id])
  })

  it('is not known to a moderator of only the board, to a guest, or in the board’s export', async () => {
    const { boardId, olga, noor, ana, page } = await aHybridVote()
    await db().participant.updateMany({ where: { boardId, id: ana.id }, data: { moderates: true } })
    expect((await page(ana.claim)).kind).toBe('moderator')

    for (const claim of [ana.claim, noor.claim, stranger]) expect(await page(claim)).not.toHaveProperty('onCall')
    expect(accepted(await getBoardExportFile(olga.claim, boardId, 'json')).text).not.toContain('onCall')
  })

  it('leaves out a guest who only shares a caller’s browser', async () => {
    const { boardId, olga, noor, page } = await aHybridVote()
    const { guest } = await aGuest(boardId, 'Someone else')
    await db().rsvp.updateMany({ where: { personId: noor.personId }, data: { participantId: guest } })

    expect((await page(olga.claim)).onCall).toEqual([noor.id])
  })

  it('leaves out an author who never opened the board, under the Chatham House Rule', async () => {
    const { boardId, olga, noor, page } = await aHybridVote({ chathamHouse: true })
    await db().participant.updateMany({ where: { boardId, id: noor.id }, data: { listed: false } })

    expect((await page(olga.claim)).onCall).toEqual([])
  })

  it('is not marked at an online event, where everyone is', async () => {
    const { olga, page } = await aHybridVote({ mode: 'online' })
    expect(await page(olga.claim)).not.toHaveProperty('onCall')
  })
})
