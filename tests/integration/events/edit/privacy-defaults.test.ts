import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { getPrivacy } from '#domains/board/privacy'
import { getBoard } from '#domains/board/queries'
import { getAllGuests } from '#domains/events/guests/queries'
import { listGuestsToApprove } from '#domains/events/guests/store'
import { importFile } from '#domains/import/run/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { saveSiteSettings } from '#domains/site/commands'
import { siteSettings } from '#domains/site/schema'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { run, stranger } from '#tests/integration/support/board'
import { asText, exported } from '#tests/integration/support/community'
import { claimOf } from '#tests/integration/support/life'
import { aMember, anEvent, aPerson, day, fromNow, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

const strict = { chathamHouse: true, notesHidden: true }
const open = { chathamHouse: false, notesHidden: false }
const past = () => ({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })
const privacyOf = ({ id }: { id: string }) => getPrivacy(id)
const setDefaults = (data: typeof strict) => db().site.updateMany({ data })

it('keeps the rule and the readers of an event whose board no one opened', async () => {
  await seedEmptySite('Tea Chat')
  const announcedBefore = await anEvent()
  await setDefaults(strict)
  const events = [announcedBefore, await anEvent()]
  await db().event.updateMany({ data: past() })
  await setDefaults(open)
  for (const event of events) {
    expect(await privacyOf(event)).toEqual(strict)
    expect(valued(await getBoard(stranger, event.id)).settings).toMatchObject(strict)
  }
})

it('keeps the promise of a published or canceled event, while a draft follows the defaults', async () => {
  await seedEmptySite('Tea Chat')
  await setDefaults(strict)
  const events = [await anEvent(), await anEvent({ status: 'cancelled' }), await anEvent({ status: 'draft' })]
  await setDefaults(open)
  expect(await Promise.all(events.map(privacyOf))).toEqual([strict, strict, open])
})

it('applies the default rule to a past event that moves ahead, unless it has a board', async () => {
  await seedEmptySite('Tea Chat')
  const [moved, opened] = [await anEvent(past()), await anEvent(past())]
  valued(await getBoard(stranger, opened.id))
  await setDefaults(strict)
  expect(await privacyOf(moved)).toEqual({ ...strict, chathamHouse: false })
  await db().event.updateMany({ data: { endsAt: fromNow(day) } })
  expect([await privacyOf(moved), await privacyOf(opened)]).toEqual([strict, open])
})

it('stores a change of the board’s settings on the event, and its undo', async () => {
  const event = await anEvent()
  const claim = claimOf(await aMember('Olga', 'organizer'))
  valued(await run(claim, event.id, { type: 'change-settings', settings: strict }))
  expect(await privacyOf(event)).toEqual(strict)
  const actId = valued(await getBoard(claim, event.id)).undoable ?? ''
  valued(await run(claim, event.id, { type: 'undo', actId }))
  expect(await privacyOf(event)).toEqual(open)
})

it('keeps each event’s privacy through an export and its import', async () => {
  await seedEmptySite('Tea Chat')
  const [withoutBoard, withBoard] = [await anEvent({ ...past(), ...strict }), await anEvent()]
  valued(await getBoard(stranger, withBoard.id))
  await setDefaults(strict)
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')
  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  expect([await privacyOf(withoutBoard), await privacyOf(withBoard)]).toEqual([strict, open])
})

it.each([true, false])('lists a held topic beside its guest only without the rule (rule: %s)', async (chathamHouse) => {
  await seedEmptySite('Tea Chat')
  const { id: eventId } = await anEvent({ approves: true, chathamHouse })
  const waiting = {
    status: 'waitlisted' as const,
    awaitsApproval: true,
    heldTopics: ['My burnout'],
    queuedAt: new Date(),
  }
  await db().rsvp.create({ data: { id: newId(), eventId, personId: (await aPerson('Zora')).id, ...waiting } })
  const lists = [
    await listGuestsToApprove(eventId, await aMember('Moderator')),
    valued(await getAllGuests(await aMember('Olga', 'organizer'), eventId)),
    asText(await exported()),
  ].map((list) => JSON.stringify(list))
  for (const list of lists) expect([list.includes('Zora'), list.includes('My burnout')]).toEqual([true, !chathamHouse])
})

it.each([
  ['admission', 'rsvps', 'guests', 'rsvps'],
  ['admission', 'code', 'members', 'code'],
  ['admission', 'guests', 'rsvps', 'rsvps'],
  ['authorsHidden', true, false, true],
] as const)(
  'after the default %s goes from %s to %s, published boards have %s, visited or not',
  async (name, from, to, wanted) => {
    await seedEmptySite('Tea Chat')
    const { revision } = await db().site.update({ where: { id: 1 }, data: { [name]: from } })
    const settingOf = async ({ id }: { id: string }) => valued(await getBoard(stranger, id)).settings[name]
    const [visited, unvisited] = [await anEvent(), await anEvent()]
    await settingOf(visited)

    const settings = siteSettings.parse({ name: 'Tea Chat', timeZone: 'UTC', accent: '#aa5500', revision })
    valued(await saveSiteSettings(await aMember('Olga', 'organizer'), { ...settings, [name]: to }))

    expect(await Promise.all([visited, unvisited, await anEvent()].map(settingOf))).toEqual([wanted, wanted, to])
  },
)
