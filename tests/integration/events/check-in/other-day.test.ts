import { expect, it } from 'vitest'
import { getOtherDayScan } from '#domains/events/check-in/queries'
import { isDayOfEvent } from '#domains/events/check-in/rules-event-day'
import { db } from '#lib/db/client'
import { aMember, anEvent, day, fromNow, hour } from '#tests/support/community/factories'

it('leads from last week’s code to the check-ins of today that the viewer may open', async () => {
  const inDays = (days: number) => anEvent({ startsAt: fromNow(days * day), endsAt: fromNow(days * day + hour) })
  const [old, tonight, other] = [await inDays(-7), await inDays(0), await inDays(0)]
  const [olga, host] = [await aMember('Olga', 'organizer'), await aMember('Hal')]
  await db().eventRole.create({ data: { eventId: tonight.id, personId: host.id, role: 'host', accepted: true } })
  const now = new Date()

  expect(await getOtherDayScan(olga, old.id, now)).toMatchObject({ today: [{ id: tonight.id }, { id: other.id }] })
  expect(await getOtherDayScan(host, old.id, now)).toMatchObject({ today: [{ id: tonight.id }] })
  expect(await getOtherDayScan(await aMember('Mo'), old.id, now)).toBeNull()
  expect(await getOtherDayScan(olga, tonight.id, now)).toBeNull()
})

it.each([
  ['01T22:00', false],
  ['01T23:45', true],
  ['03T23:59', true],
  ['04T00:00', false],
])('counts days in the event’s zone: %s', (now, expected) => {
  const at = (time: string) => new Date(`2030-03-${time}+09:00`)
  expect(isDayOfEvent({ startsAt: at('02T00:30'), overAt: at('03T12:00'), timeZone: 'Asia/Tokyo' }, at(now))).toBe(
    expected,
  )
})
