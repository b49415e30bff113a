import { expect, it } from 'vitest'
import { seatGuest } from '#domains/events/guests/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getGuestListCsv } from '#domains/export/queries'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { announce, mailsTo } from '#tests/integration/support/invited-people'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

/** Two subscribers at a series' first date: Ana has the only seat, and Bo waits. */
async function aFullRoom() {
  const series = await threeEvents()
  await db().event.updateMany({ data: { capacity: 1, plusOnes: 1 } })

  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (const guest of [ana, bo]) {
    valued(await rsvpAsMember(guest, series.first))
    valued(await setOwnSubscription(guest, 'on'))
  }
  return { ...series, ana, bo }
}

it('seats only the chosen party over the limit, once the organizer has agreed', async () => {
  const { olga, first, bo } = await aFullRoom()
  const cy = await aMember('Cy')
  valued(await rsvpAsMember(cy, first, { plusOnes: 1 }))
  expect(codeOf(await seatGuest(olga, first, cy.id))).toBe('event-full')

  for (const _twice of [1, 2]) valued(await seatGuest(olga, first, cy.id, { overLimit: true }))
  expect(await db().rsvp.findMany({ where: { status: 'waitlisted' } })).toMatchObject([{ personId: bo.id }])
  expect(await db().event.findUnique({ where: { id: first } })).toMatchObject({ capacity: 1 })
  expect((await mailsTo(cy)).filter(({ text }) => text.includes('An organizer gave you a seat.'))).toHaveLength(1)
})

it('invites to the waitlist', async () => {
  const { olga, first } = await aFullRoom()
  const cy = await aSubscriber('cy')
  await announce(olga, first)

  const [mail] = await mailsTo(cy)
  expect(mail?.text).toContain('Join the waitlist')
  expect(mail?.text).not.toContain('Save my seat')
})

it.each([
  ['going', ['Ana']],
  ['waitlisted', ['Bo']],
  [undefined, ['Ana', 'Bo']],
] as const)('downloads the guests of the filter %s', async (show, names) => {
  const { olga, first } = await aFullRoom()

  expect(valued(await getGuestListCsv(olga, first, 'short', show)).text.match(/Ana|Bo/g)).toEqual(names)
})
