import { expect, it } from 'vitest'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { getGuestNames } from '#domains/events/guests/queries'
import { invitationBody } from '#domains/events/invitations/schema'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { getIsAlwaysNamed, getOwnNameChoice, setOwnAlwaysNamed } from '#domains/events/rsvp/name-choice'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { announce, invitationOf } from '#tests/integration/support/invited-people'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, anEvent, codeOf, fromNow, hour, linkOf, rsvpsOf, valued } from '#tests/support/community/factories'

const namesAt = (event: { id: string }) => getGuestNames(event.id)

async function remembered() {
  const [ana, first, next] = [await aMember('Ana'), await anEvent(), await anEvent()]
  valued(await rsvpAsMember(ana, first.id, { named: true, alwaysNamed: true }))
  return { ana, first, next }
}

it('starts unchecked, also after a yes for one event', async () => {
  const [ana, first, next] = [await aMember('Ana'), await anEvent(), await anEvent()]
  valued(await rsvpAsMember(ana, first.id, { named: true, alwaysNamed: false }))

  expect(await namesAt(first)).toEqual(['Ana'])
  expect(await getOwnNameChoice(ana, next.id)).toEqual({ named: false, alwaysNamed: false })
})

it('names them at later events, until they turn it off', async () => {
  const { ana, first, next } = await remembered()
  expect(await getOwnNameChoice(ana, next.id)).toEqual({ named: true, alwaysNamed: true })
  valued(await rsvpAsMember(ana, next.id))
  expect(await namesAt(next)).toEqual(['Ana'])

  valued(await setOwnAlwaysNamed(ana, false))
  expect([await namesAt(first), await namesAt(next)]).toEqual([['Ana'], []])
})

it.each(['a walk-in', 'a guest who had canceled'])('doesn’t apply to a seat added at the door for %s', async (who) => {
  const [{ ana }, olga] = [await remembered(), await aMember('Olga', 'organizer')]
  const event = await anEvent({ startsAt: fromNow(-60_000), endsAt: fromNow(hour) })
  if (who === 'a walk-in') valued(await addWalkIn(olga, event.id, { id: newId(), name: 'Ana', email: ana.email }))
  else {
    valued(await rsvpAsMember(ana, event.id))
    valued(await cancelRsvpAsMember(ana, event.id))
    valued(await checkIn(olga, event.id, { personId: ana.id, came: true }))
  }

  expect(await namesAt(event)).toEqual([])
  expect(await getOwnNameChoice(ana, event.id)).toEqual({ named: false, alwaysNamed: true })

  valued(await rsvpAsMember(ana, event.id, { named: true, wasNamed: false }))
  expect(await namesAt(event)).toEqual(['Ana'])
})

it('takes a no for one event', async () => {
  const { ana, next } = await remembered()
  valued(await rsvpAsMember(ana, next.id, { named: false, alwaysNamed: true }))

  expect([await namesAt(next), await getIsAlwaysNamed(ana)]).toEqual([[], true])
})

it.each(['after the seat', 'while the form is open'])(
  'doesn’t carry over to a Chatham House Rule that comes %s',
  async (when) => {
    const { ana, next } = await remembered()
    const saveSeat = () => rsvpAsMember(ana, next.id, { named: true, wasNamed: true, alwaysNamed: true }).then(valued)

    if (when === 'after the seat') await saveSeat()
    await db().event.update({ where: { id: next.id }, data: { chathamHouse: true } })
    if (when !== 'after the seat') await saveSeat()

    expect(await namesAt(next)).toEqual([])
    expect(await getOwnNameChoice(ana, next.id)).toEqual({ named: false, alwaysNamed: null })

    valued(await rsvpAsMember(ana, next.id, { named: true }))
    expect(await namesAt(next)).toEqual(['Ana'])
  },
)

it('takes the choice on an invitation’s page only with a new seat, and doesn’t remember it', async () => {
  const [event, sue, bo] = [await anEvent(), await aSubscriber('sue'), await aSubscriber('bo')]
  await announce(await aMember('Olga', 'organizer'), event.id)
  valued(await acceptInvitation(await invitationOf(bo), { name: 'Bo' }))

  const input = invitationBody.parse({ name: 'Sue', named: true, alwaysNamed: true })
  for (const reader of [sue, bo]) valued(await acceptInvitation(await invitationOf(reader), input))

  expect(await namesAt(event)).toEqual(['Sue'])
  expect(await db().person.count({ where: { alwaysNamed: true } })).toBe(0)
})

it('lets the RSVP link of someone who has signed in turn it off, but not on', async () => {
  const { ana, first } = await remembered()
  await db().person.updateMany({ data: { hasSignedIn: true } })
  const link = linkOf(first, (await rsvpsOf(first))[0]?.id ?? '', ana.email)
  const save = (alwaysNamed: boolean) => actByRsvpLink(visitor, link, { action: 'save', alwaysNamed }, 'a test')

  valued(await save(false))
  expect([codeOf(await save(true)), await getIsAlwaysNamed(ana)]).toEqual(['sign-in-for-that', false])
})

it('remembers nothing if the first box is unchecked again', async () => {
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, (await anEvent()).id, { named: false, alwaysNamed: true }))

  expect(await getIsAlwaysNamed(ana)).toBe(false)
})

it('offers to hide a shown name without a sign-in', async () => {
  const { ana, first } = await remembered()
  await db().person.updateMany({ data: { hasSignedIn: true } })
  const link = linkOf(first, (await rsvpsOf(first))[0]?.id ?? '', ana.email)
  const offered = async () => valued(await getRsvpLinkPageData(visitor, link)).nameChoice
  expect(await offered()).toEqual({ named: true, alwaysNamed: null })

  for (const named of [true, false])
    valued(await actByRsvpLink(visitor, link, { action: 'save', named, wasNamed: true }, 'a test'))
  expect([await namesAt(first), await offered()]).toEqual([[], null])
})
