import { expect, it } from 'vitest'
import { cancelEvent } from '#domains/events/edit/commands'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignRole } from '#domains/events/roles/commands-assign'
import { getModeration } from '#domains/events/roles/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { blockPerson } from '#domains/organize/commands-block-person'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, valued } from '#tests/support/community/factories'

/** A series that asks for `wantedModerators` at each date. */
async function aSeries(wantedModerators = 1) {
  const series = await threeEvents({ wantedModerators: String(wantedModerators) })
  const { olga, first } = series

  return {
    ...series,
    assign: async (email: string) => valued(await assignRole(olga, first, { role: 'moderator', email })),
    moderation: async () => (await getModeration(olga, [first])).get(first),
    toDos: async () =>
      (await getToDos(olga))
        .filter(({ kind }) => kind.endsWith('moderator'))
        .map(({ kind, eventId, count }) => [kind, eventId, count]),
  }
}

it('says nothing about a series that asks for no moderator', async () => {
  const { moderation, toDos } = await aSeries(0)

  expect(await moderation()).toEqual({ names: [], missing: 0, hasOffer: false })
  expect(await toDos()).toEqual([])
})

it('asks for moderators of the next date only, until enough are assigned or invited', async () => {
  const { first, assign, moderation, toDos } = await aSeries(2)
  const mo = await aMember('Mo')
  expect(await toDos()).toEqual([['find-moderator', first, 2]])

  await assign(mo.email)
  expect(await toDos()).toEqual([['find-moderator', first, 1]])

  await assign('new@example.org')
  expect(await moderation()).toEqual({ names: ['Mo', 'new@example.org'], missing: 0, hasOffer: false })
  expect(await toDos()).toEqual([])
  expect((await getModeration(mo, [first])).size).toBe(0)
})

it('counts a volunteer once an organizer accepts them', async () => {
  const { first, assign, moderation, toDos } = await aSeries()
  const mo = await aMember('Mo')
  valued(await rsvpAsMember(mo, first))
  valued(await volunteerForRole(mo, first, 'moderator'))
  expect(await moderation()).toEqual({ names: [], missing: 1, hasOffer: true })
  expect(await toDos()).toEqual([['accept-moderator', first, 1]])

  await assign(mo.email)
  expect(await moderation()).toEqual({ names: ['Mo'], missing: 0, hasOffer: false })
  expect(await toDos()).toEqual([])
})

it('asks again when the moderator is blocked, or deletes their account', async () => {
  const { olga, first, assign, moderation, toDos } = await aSeries()
  const [mo, di] = [await aMember('Mo'), await aMember('Di')]

  await assign(mo.email)
  valued(await blockPerson(olga, mo.id))
  expect(await toDos()).toEqual([['find-moderator', first, 1]])

  await assign(di.email)
  valued(await deleteOwnAccount(di, { email: di.email, words: false }))
  expect(await moderation()).toEqual({ names: [], missing: 1, hasOffer: false })
  expect(await toDos()).toEqual([['find-moderator', first, 1]])
})

it('goes on to the following date when the next one is canceled', async () => {
  const { olga, first, second, moderation, toDos } = await aSeries()
  valued(await cancelEvent(olga, first, 'Snow.'))

  expect(await moderation()).toBeUndefined()
  expect(await toDos()).toEqual([['find-moderator', second, 1]])
})

it('goes on to the following date when the next one moves behind it', async () => {
  const { first, second, editOne, toDos } = await aSeries()
  await editOne(first, { date: '2099-02-20' })

  expect(await toDos()).toEqual([['find-moderator', second, 1]])
})

it('shows a draft’s missing moderator in the series, but asks to finish the draft first', async () => {
  const { olga, first, moderation } = await aSeries()
  await db().event.update({ where: { id: first }, data: { status: 'draft' } })

  expect(await moderation()).toMatchObject({ missing: 1 })
  expect(await getToDos(olga)).toMatchObject([{ kind: 'publish', eventId: first }])
})

it('gives a to-do about a series’ date that day', async () => {
  const { olga, first } = await aSeries()
  const { date } = await db().event.findUniqueOrThrow({ where: { id: first } })

  expect(await getToDos(olga)).toMatchObject([{ kind: 'find-moderator', seriesDay: date }])
})
