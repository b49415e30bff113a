import { expect, it } from 'vitest'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { createEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { toEditableEvent } from '#domains/events/edit/view'
import { announcementMail } from '#domains/events/invitations/mail'
import { getEvent } from '#domains/events/pages/queries'
import { getPicture } from '#domains/events/pictures/queries'
import { addWithRowOfTalk } from '#domains/events/roles/commands-with'
import { markVolunteerOfferPlanned, setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { eventBody } from '#domains/events/schema'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { createOffer } from '#domains/people/offers/store'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { searchSite } from '#domains/search/queries'
import { createPicture, deleteUnusedPictures } from '#domains/site/pictures/store'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const acme = { name: 'Acme & <Sons>', line: 'Buys *the* coffee', url: 'https://example.org/acme' }
const typed = {
  title: 'Tea',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
  mode: 'online',
}
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const anUpload = () => createPicture(db(), { large: new Uint8Array(1), small: new Uint8Array(1), width: 1, height: 1 })
const seriesWith = (rows: unknown) => seriesInput({ with: JSON.stringify(rows) })

async function edit(olga: Actor, id: string, change: object) {
  const event = await read(id)
  return editEvent(olga, id, event.revision, eventBody.parse({ ...toEditableEvent(event), ...change }))
}

async function aPlannedTalk(rows = [acme]) {
  const [olga, sam, event] = [await aMember('Olga', 'organizer'), await aMember('Sam'), await anEvent({ with: rows })]
  const answers = { side: 'explain', topic: 'Raft' }
  const id = await createOffer(db(), {
    kind: 'speaker',
    name: 'Sam',
    email: sam.email,
    answers,
    confirmedAt: new Date(),
  })
  valued(await markVolunteerOfferPlanned(olga, { id, eventId: event.id }))
  return { olga, sam, event, id }
}

it('keeps rows and their pictures, which are public once the event is', async () => {
  const [olga, picture, ofSeries] = [await aMember('Olga', 'organizer'), await anUpload(), await anUpload()]
  const rows = [{ ...acme, picture: `/pictures/${picture}` }]
  const { id, slug } = valued(await createEvent(olga, eventBody.parse({ ...typed, with: rows })))
  valued(await createSeries(olga, seriesWith([{ ...acme, picture: `/pictures/${ofSeries}` }])))
  await db().event.deleteMany({ where: { id: { not: id } } })
  await db().picture.updateMany({ data: { createdAt: new Date(0) } })
  await deleteUnusedPictures(db())
  expect(await db().picture.count()).toBe(2)
  expect(await getPicture(visitor, picture, 'small')).toBeNull()
  valued(await publishEvent(olga, id))
  valued(await edit(olga, id, { with: undefined }))
  expect(await getPicture(visitor, picture, 'small')).toMatchObject({ isPublic: true })
  expect(codeOf(await edit(olga, id, { with: [{ ...acme, picture: `/pictures/${newId()}` }] }))).toBe('invalid')
  expect((await getEvent(visitor, slug))?.with).toEqual(rows)
  valued(await edit(olga, id, { with: [] }))
  await deleteUnusedPictures(db())
  expect(await db().picture.count()).toBe(1)
})

it('follows the series, except where the rows themselves were edited', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createSeries(olga, seriesWith([acme])))
  const events = () => db().event.findMany({ orderBy: { date: 'asc' } })
  const [first = '', second = ''] = (await events()).map((event) => event.id)
  valued(await edit(olga, first, { capacity: 5 }))
  valued(await edit(olga, second, { with: [acme, { name: 'Kim' }] }))
  valued(await editSeries(olga, id, 0, seriesWith([{ name: 'Bo' }])))
  expect((await events()).map((event) => event.with)).toEqual([
    [{ name: 'Bo' }],
    [acme, { name: 'Kim' }],
    [{ name: 'Bo' }],
  ])
})

it('lists the rows in the invitation, as text', async () => {
  const picture = `/pictures/${newId()}`
  const { text, html } = await announcementMail(await anEvent({ with: [{ ...acme, picture }] }), null, [])
  expect(text).toContain('With:\n- Acme & <Sons>: Buys *the* coffee\nhttps://example.org/acme')
  expect(html).toContain(`${picture}?size=mail`)
  expect(html).not.toContain('<Sons>')
})

it('adds a talk’s row once, and removes it when the talk is declined', async () => {
  const { olga, sam, event, id } = await aPlannedTalk()
  expect((await addWithRowOfTalk(sam, { id })).ok).toBe(false)
  await Promise.all([1, 2].map(async () => valued(await addWithRowOfTalk(olga, { id }))))
  valued(await setVolunteerOfferState(olga, { id, state: 'done' }))
  expect((await read(event.id)).with).toEqual([acme, { name: 'Sam', line: 'Raft', offerId: id }])
  valued(await setVolunteerOfferState(olga, { id, state: 'declined' }))
  expect((await read(event.id)).with).toEqual([acme])
  expect(codeOf(await addWithRowOfTalk(olga, { id }))).toBe('talk-not-planned')
})

it('adds no row to a canceled event', async () => {
  const { olga, event, id } = await aPlannedTalk()
  await db().event.update({ where: { id: event.id }, data: { status: 'cancelled' } })
  expect(codeOf(await addWithRowOfTalk(olga, { id }))).toBe('event-cancelled')
})

it('adds no seventh row, and no hidden name', async () => {
  const { olga, sam, id } = await aPlannedTalk(Array(6).fill(acme))
  expect(codeOf(await addWithRowOfTalk(olga, { id }))).toBe('with-full')
  await db().person.update({ where: { id: sam.id }, data: { nameHidden: true } })
  expect(codeOf(await addWithRowOfTalk(olga, { id }))).toBe('removed')
})

it('deletes a talk’s row with its speaker, also in copies and after the offer has expired', async () => {
  const { olga, sam, event, id } = await aPlannedTalk()
  valued(await addWithRowOfTalk(olga, { id }))
  valued(await createSeries(olga, seriesWith((await read(event.id)).with)))
  await db().offer.deleteMany()
  valued(await deleteOwnAccount(sam, { email: sam.email, words: false }))
  const all = [...(await db().event.findMany()), ...(await db().series.findMany())]
  expect(all.map((one) => one.with)).toEqual(Array(5).fill([acme]))
})

it('removes a talk’s row when its speaker’s name is hidden', async () => {
  const { olga, sam, event, id } = await aPlannedTalk()
  valued(await addWithRowOfTalk(olga, { id }))
  valued(await setNameHiddenOnAllBoards(olga, { personId: sam.id, hidden: true }))
  expect((await read(event.id)).with).toEqual([acme])
})

it.each([
  ['follows its series again', [acme], [{ name: 'Bo' }]],
  ['keeps rows of its own', [{ name: 'Kim' }], [{ name: 'Kim' }]],
])('%s after a talk is declined', async (_what, before, after) => {
  const { olga, id } = await aPlannedTalk()
  const series = valued(await createSeries(olga, seriesWith([acme])))
  const event = await db().event.findFirstOrThrow({ where: { seriesId: series.id } })
  valued(await edit(olga, event.id, { with: before }))
  valued(await markVolunteerOfferPlanned(olga, { id, eventId: event.id }))
  valued(await addWithRowOfTalk(olga, { id }))

  valued(await setVolunteerOfferState(olga, { id, state: 'declined' }))
  valued(await editSeries(olga, series.id, 0, seriesWith([{ name: 'Bo' }])))
  expect((await read(event.id)).with).toEqual(after)
})

it('finds an event by its speaker and talk, until their row is removed', async () => {
  const { olga, event, id } = await aPlannedTalk()
  const found = async (text: string) => valued(await searchSite(visitor, text)).results.map((result) => result.id)

  valued(await addWithRowOfTalk(olga, { id }))
  for (const text of ['Sam', 'Raft']) expect(await found(text)).toContain(event.id)

  valued(await setVolunteerOfferState(olga, { id, state: 'declined' }))
  expect(await found('Sam')).not.toContain(event.id)
})
