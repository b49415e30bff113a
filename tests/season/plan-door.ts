import * as fc from 'fast-check'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { removeGuest } from '#domains/events/guests/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { newId } from '#lib/ids'
import { ok } from '#lib/result'
import { meetingOf } from '#tests/season/meetings'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest, step } from '#tests/season/step'
import { come, rsvpToNext, stepAbout } from '#tests/season/steps-empty-seat'
import * as notes from '#tests/season/steps-notes'
import * as time from '#tests/season/steps-time'
import { type Name, names, overAt } from '#tests/season/world'
import { hour } from '#tests/support/community/factories'

const [staying, removed] = names

const rsvpWithPlusOne = (name: Name) =>
  stepAbout(name, 'PERSON RSVPs to EVENT with a plus-one', ({ person, event }) =>
    rsvpAsMember(person, event.id, { plusOnes: 1 }),
  )

const leaveOneAtHome = (name: Name) =>
  stepAbout(name, 'A plus-one of PERSON stays away from EVENT', ({ world, person, event }) =>
    checkIn(world.organizer, event.id, { personId: person.id, came: true, plusOnesHere: 0 }),
  )

const bringPartner = (name: Name) =>
  stepAbout(name, 'The partner of PERSON walks in at EVENT, with the same address', ({ world, person, event }) => {
    meetingOf(world, event).walkIns++
    return addWalkIn(world.organizer, event.id, { id: newId(), name: 'Pat', email: person.email })
  })

const remove = (name: Name) =>
  stepAbout(name, 'PERSON is removed from EVENT', ({ world, person, event }) =>
    removeGuest(world.organizer, event.id, person.id),
  )

const waitForTheEnd = step('EVENT is over', {}, async ({ world, event }) => {
  await time.waitUntil(world, overAt(event) + hour)
  return ok(null)
})

/** One guest comes with a partner, but without their plus-one. Another is checked in, and removed after the start. */
export const doorPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 6 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    rsvpWithPlusOne(staying),
    rsvpToNext(removed),
    time.meetingStarts,
    atLatest(inOrder(come(staying), come(removed), leaveOneAtHome(staying), bringPartner(staying), remove(removed))),
    atLatest(inOrder(waitForTheEnd, notes.publish)),
    time.wait,
  ),
})
