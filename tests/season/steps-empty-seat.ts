import { POST as rejoinRoute } from '#app/api/rejoin-series/[token]/route'
import { checkIn } from '#domains/events/check-in/commands'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignRole } from '#domains/events/roles/commands-assign'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { regularSeatsWithEmail } from '#domains/events/rsvp/unsubscribe-regular'
import { unsubscribe } from '#domains/people/subscriptions/commands'
import { makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { db } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { meetingOf, recordCheckIn } from '#tests/season/meetings'
import { type Scene, settle, step } from '#tests/season/step'
import { lastToken } from '#tests/season/steps-guests'
import { checkRegular } from '#tests/season/steps-regulars'
import { waitUntil } from '#tests/season/steps-time'
import { laptopOf } from '#tests/season/users'
import { isOver, type Name, overAt, type Person } from '#tests/season/world'
import { hour, valued } from '#tests/support/community/factories'

// The steps of plan-empty-seat.ts. They depend on its order, so no random season draws them.

/** A step about one member, which the site must accept. */
export const stepAbout = (name: Name, words: string, act: (scene: Scene) => Promise<Result<unknown>>) =>
  step(words.replace('PERSON', name), {}, async (scene) => {
    const person = scene.world.people.find((one) => one.name === name)
    if (!person) throw new Error(`${name} is not a member.`)
    return ok(valued(await act({ ...scene, person })))
  })

export function tokenIn({ name, inbox }: Person, kind: string, part: string): string {
  const mails = inbox.filter((mail) => mail.kind === kind)
  const token = lastToken(mails, part)
  if (!token) throw new Breach('An email arrives with its button', `${name}, ${kind}`)
  return token
}

export const becomeRegular = (name: Name) =>
  stepAbout(name, 'PERSON becomes a regular', ({ world, person }) => setOwnRegularStatus(person, world.seriesId, 'on'))

export const rsvpToNext = (name: Name) =>
  stepAbout(name, 'PERSON RSVPs to the next event', ({ world, person }) =>
    rsvpAsMember(person, world.events.find((event) => !isOver(event))?.id ?? ''),
  )

export const rsvpFromNotes = (name: Name) =>
  stepAbout(name, 'PERSON presses the button in the email with the notes', ({ person }) =>
    acceptInvitation(tokenIn(person, 'event-thanks', 'invitation'), { mode: 'in-person' }),
  )

export const come = (name: Name) =>
  stepAbout(name, 'PERSON is checked in at EVENT', ({ world, person, event }) => {
    recordCheckIn(meetingOf(world, event), name, 'door')
    return checkIn(world.organizer, event.id, { personId: person.id, came: true })
  })

export const expectAfterHours = (hours: number, name: Name, is: 'still' | 'no longer') =>
  stepAbout(name, `${hours} hours after EVENT, PERSON is ${is} a regular`, async ({ world, person, event }) => {
    await waitUntil(world, overAt(event) + hours * hour)
    return ok(await checkRegular(world, person, is === 'still', 'Being a regular ends a day after two empty seats'))
  })

export const rejoin = (name: Name, kind = 'regular-ended') =>
  stepAbout(name, 'PERSON presses the button in the email to former regulars', ({ world, person }) =>
    post(laptopOf(world, person), rejoinRoute, { token: tokenIn(person, kind, 'rejoin-series') }),
  )

export const unsubscribeInApp = (name: Name) =>
  stepAbout(name, 'PERSON presses Unsubscribe in their email app', async ({ person }) => {
    const { id } = await db().subscription.findUniqueOrThrow({ where: { email: person.email } })
    person.unsubscribed = true
    return unsubscribe(makeUnsubscribeToken(id), regularSeatsWithEmail)
  })

export const stopBeingRegular = (name: Name) =>
  stepAbout(name, 'PERSON turns off Count me in by default', ({ world, person }) =>
    setOwnRegularStatus(person, world.seriesId, 'off'),
  )

export const hostFromWaitlist = (name: Name) =>
  stepAbout(name, 'PERSON offers to host the next event, and is accepted', async ({ world, person }) => {
    const eventId = world.events.find((event) => !isOver(event))?.id ?? ''
    valued(await volunteerForRole(person, eventId, 'host'))
    await settle(world)

    world.mayExceedLimit = person.id
    const accepted = await assignRole(world.organizer, eventId, { role: 'host', email: person.email, claimed: true })
    if (valued(accepted) !== 'seated') throw new Breach('An accepted host gets a seat', name)
    return accepted
  })
