import { expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { getEvent, getMeetingUrl } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getBoardExportFile } from '#domains/export/queries'
import { exportFormats } from '#domains/export/schema'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { accepted, aGuest, aTopic, stranger, watch } from '#tests/integration/support/board'
import { claimOf } from '#tests/integration/support/life'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

const joinUrl = 'https://example.org/secret-room'

/** An event with one seat, which Ana has. Bo is on the waitlist, Mo moderates, and Cy has no RSVP. */
async function anEventOnline() {
  const event = await anEvent({ joinUrl, capacity: 1 })
  const [olga, mo] = [await aMember('Olga', 'organizer'), await aMember('Mo')]
  const [ana, bo, cy] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy')]
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })
  for (const member of [ana, bo]) valued(await rsvpAsMember(member, event.id))
  return { event, olga, mo, ana, bo, cy }
}

it('gives the link to join online to people with a seat, moderators and organizers, and to no one else', async () => {
  const { event, olga, mo, ana, bo, cy } = await anEventOnline()
  const links = () => Promise.all([olga, mo, ana, bo, cy, visitor].map((actor) => getMeetingUrl(actor, event.id)))
  expect(await links()).toEqual([joinUrl, joinUrl, joinUrl, null, null, null])
  await db().rsvp.updateMany({ where: { personId: ana.id }, data: { status: 'cancelled' } })
  expect(await links()).toEqual([joinUrl, joinUrl, null, null, null, null])
  for (const change of [{ mode: 'in-person' }, { mode: 'online', status: 'cancelled' as const }]) {
    await db().event.update({ where: { id: event.id }, data: change })
    expect(await links()).toEqual([null, null, null, null, null, null])
  }
})

it('has the link in no view, stream or export of the board', async () => {
  const { event, olga, ana } = await anEventOnline()
  await aTopic(claimOf(olga), event.id)
  const texts: string[] = []
  for (const claim of [stranger, await aGuest(event.id), claimOf(ana), claimOf(olga)]) {
    const reader = await watch(claim, event.id)
    await reader.until((frame) => frame.event === 'snapshot')
    reader.close()
    await reader.ended
    texts.push(JSON.stringify([reader.seen, accepted(await getBoard(claim, event.id))]))
    for (const format of exportFormats) texts.push(accepted(await getBoardExportFile(claim, event.id, format)).text)
  }
  for (const actor of [visitor, ana, olga]) texts.push(JSON.stringify(await getEvent(actor, event.slug)))
  expect(texts.every((text) => text.length > 100)).toBe(true)
  expect(texts.filter((text) => text.includes('secret-room'))).toEqual([])
})
