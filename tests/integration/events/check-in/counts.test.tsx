import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { GuestMenu } from '#components/events/guests/guest-menu.tsx'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { checkInSummary } from '#domains/events/check-in/view'
import { addGuest, removeGuest } from '#domains/events/guests/commands'
import { getGuests } from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { type GuestListFilter, guestListFilters } from '#domains/events/guests/view'
import { countMessageRecipients } from '#domains/events/messages/store'
import { readNotesEmailBacklog } from '#domains/events/notes-recipients/store-pending'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { getGuestListCsv } from '#domains/export/queries'
import { blockPerson } from '#domains/organize/commands-block-person'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aGuest, aTopic } from '#tests/integration/support/board'
import { queued } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'

/** An event that has begun. Ana brings two people and Bo one, and Cy has walked in without an address. */
async function anEvening() {
  const event = await anEvent({ startsAt: fromNow(-hour / 6), endsAt: fromNow(hour), plusOnes: 2 })
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  valued(await rsvpAsMember(ana, event.id, { plusOnes: 2 }))
  valued(await rsvpAsMember(bo, event.id, { plusOnes: 1 }))
  valued(await addWalkIn(olga, event.id, { id: newId(), name: 'Cy' }))

  const tick = (guest: Member, more: { came?: boolean; plusOnesHere?: number } = {}) =>
    checkIn(olga, event.id, { personId: guest.id, came: true, ...more })
  const propose = ({ sessionId }: Member) => aTopic({ sessionId, guest: null }, event.id)

  /** Each row as its name, and how many it brings. */
  async function download(show: GuestListFilter) {
    const lines = valued(await getGuestListCsv(olga, event.id, 'all', show)).text.split('\r\n')
    const rows = lines.slice(1, -1).map((line) => line.split(','))
    return rows.map((cells) => ({ name: cells[0], brings: Number(cells[4]) }))
  }

  /** Also checks that each filter's download has as many people as it counts. */
  async function counts() {
    const { people } = valued(await getGuests(olga, event.id, guestListQuery.parse({})))
    for (const show of guestListFilters) {
      const inFile = (await download(show)).reduce((sum, { brings }) => sum + 1 + brings, 0)
      expect(inFile, show).toBe(people[show])
    }

    const { guests, total } = valued(await getCheckInList(olga, event.id))
    return `${people.going} going, ${people.came} here, ${people.absent} not; ${checkInSummary(guests)}; ${total} in all`
  }

  return { event, olga, ana, bo, tick, propose, download, counts }
}

it('downloads the people that each filter counts, also walk-ins and plus-ones who are still awaited', async () => {
  const { ana, bo, tick, propose, download, counts } = await anEvening()
  valued(await tick(ana))
  await propose(bo)

  expect(await counts()).toBe('6 going, 5 here, 1 not; 5 of 6 here; 5 in all')
  expect(await download('absent')).toEqual([{ name: 'Plus-one of Bo', brings: 0 }])
})

it('offers the download at an event with only walk-ins', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent({ startsAt: fromNow(hour) })]
  valued(await addWalkIn(olga, event.id, { id: newId(), name: 'Cy' }))
  const menuOf = async (show: GuestListFilter) => {
    const listQuery = guestListQuery.parse({ show })
    const { counts, people } = valued(await getGuests(olga, event.id, listQuery))
    const props = { eventId: event.id, listQuery, counts, people, mayImport: false, listsInvitees: false }
    return renderToStaticMarkup(<GuestMenu {...props} addresses />)
  }

  expect(await menuOf('came')).toContain('In the download: 1 person.')
  expect(await menuOf('all')).toContain('Download CSV')
  expect(await menuOf('waitlisted')).not.toContain('Download CSV')
})

it('records once that a plus-one stayed home, emails no one, and takes it back', async () => {
  const { ana, bo, tick, download, counts } = await anEvening()
  valued(await tick(bo))
  await db().outgoingMail.deleteMany()

  await Promise.all([tick(ana, { plusOnesHere: 1 }), tick(ana, { plusOnesHere: 1 })])
  valued(await tick(ana))
  expect(await counts()).toBe('6 going, 5 here, 1 not; 5 of 6 here; 5 in all')
  expect(await download('all')).toEqual([
    { name: 'Ana', brings: 1 },
    { name: 'Bo', brings: 1 },
    { name: 'Plus-one of Ana', brings: 0 },
    { name: 'Cy', brings: 0 },
  ])
  expect(await queued()).toEqual([])

  expect(codeOf(await tick(ana, { plusOnesHere: 3 }))).toBe('invalid')
  valued(await tick(ana, { plusOnesHere: 2 }))
  expect(await counts()).toBe('6 going, 6 here, 0 not; 6 of 6 here; 6 in all')
})

it('forgets who stayed home when the check-in is undone', async () => {
  const { ana, tick, counts } = await anEvening()
  valued(await tick(ana, { plusOnesHere: 0 }))
  expect(await counts()).toContain('2 of 6 here')

  for (const came of [false, true]) valued(await tick(ana, { came }))
  expect(await counts()).toContain('4 of 6 here')
})

it('lets an organizer add a guest with plus-ones, and says so if an RSVP can’t take them', async () => {
  const { event, olga, bo, counts } = await anEvening()
  const add = async (guest: { name: string; email: string }) =>
    codeOf(await addGuest(olga, event.id, { ...guest, plusOnes: 2 }, { checksName: true }))

  for (const _twice of [1, 2]) expect(await add({ name: 'Di', email: 'di@example.org' })).toBe('ok')
  expect(await add(bo)).toBe('invalid')
  expect(await counts()).toContain('9 going')
})

it.each(['removed', 'blocked'])('neither counts, thanks nor invites a guest who is %s after the start', async (how) => {
  const { event, olga, ana, bo, tick, propose, counts } = await anEvening()
  for (const guest of [ana, bo]) valued(await tick(guest))
  await propose(ana)

  valued<unknown>(await (how === 'removed' ? removeGuest(olga, event.id, ana.id) : blockPerson(olga, ana.id)))
  const withoutAna = '3 going, 3 here, 0 not; 3 of 3 here; 3 in all'
  expect(await counts()).toBe(withoutAna)
  await runDueJobs()
  expect(await db().participant.count({ where: { attended: true } })).toBe(0)

  // Her phone still has the board open.
  if (how === 'removed') await propose(ana)
  expect(await counts()).toBe(withoutAna)

  await db().event.update({
    where: { id: event.id },
    data: { startsAt: fromNow(-3 * hour), endsAt: fromNow(-2 * hour) },
  })
  expect(await readNotesEmailBacklog(event.id)).toMatchObject({ guests: 1 })
  expect(await countMessageRecipients(db(), (await anEvent()).id, ['last'])).toBe(1)
})

it('gives a removed guest who is added again a seat, but no check-in', async () => {
  const { event, olga, ana, tick, counts } = await anEvening()
  valued(await tick(ana))
  valued(await removeGuest(olga, event.id, ana.id))
  valued(await addGuest(olga, event.id, ana))

  expect(await counts()).toBe('4 going, 1 here, 3 not; 1 of 4 here; 1 in all')
})

it('doesn’t count a removed guest where the board has more people than the door, also if they go on using it', async () => {
  const { event, olga, ana, bo, propose, counts } = await anEvening()
  valued(await removeGuest(olga, event.id, ana.id))
  await runDueJobs()
  for (const guest of [ana, bo]) await propose(guest)
  for (const name of ['Di', 'Ed']) await aTopic(await aGuest(event.id, name), event.id)

  // Bo, Di and Ed. Cy may be one of the last two.
  expect(await counts()).toContain('; 3 in all')
})

it('keeps the check-in of a guest who cancels after the start', async () => {
  const { event, ana, tick, counts } = await anEvening()
  valued(await tick(ana))
  valued(await cancelRsvpAsMember(ana, event.id))

  expect(await counts()).toContain('4 in all')
})
