import { expect, it } from 'vitest'
import { previewEditOrStatusChange } from '#domains/events/changes/queries'
import { editEvent } from '#domains/events/edit/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { db } from '#lib/db/client'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

const noon = { date: '2098-01-15', startTime: '12:00', endTime: '13:00', timeZone: 'America/Los_Angeles' }

it('tells organizers what a new start means for guests, by the zones of their settings or browsers', async () => {
  const [olga, ana, bo, cy] = [
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
    await aMember('Bo'),
    await aMember('Cy'),
  ]
  const event = await anEvent()
  for (const guest of [ana, bo, cy]) valued(await rsvpAsMember(guest, event.id, { timeZone: 'Europe/Berlin' }))
  await db().person.update({ where: { id: bo.id }, data: { timeZone: 'Asia/Tokyo' } })
  valued(await cancelRsvpAsMember(cy, event.id))
  const input = eventBody.parse({ ...noon, title: 'Tea', mode: 'online' })
  const effects = async (revision: number) =>
    valued(
      await previewEditOrStatusChange(olga, event.id, {
        action: 'edit',
        revision,
        input: { ...input, title: 'Coffee' },
      }),
    ).effects
  expect((await effects(0)).join(' ').replaceAll('\u00a0', ' ')).toBe(
    'The next day 5:00 AM in Tokyo for 1 guest, 9:00 PM in Berlin for 1. That’s at night for 1 guest.',
  )
  await db().event.update({ where: { id: event.id }, data: { status: 'draft' } })
  expect(await effects(0)).toEqual([])
  await db().event.update({ where: { id: event.id }, data: { status: 'published' } })
  valued(await editEvent(olga, event.id, 0, input))
  // Only the title changes.
  expect(await effects(1)).toEqual([])
})
