import * as fc from 'fast-check'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest } from '#tests/season/step'
import * as seat from '#tests/season/steps-empty-seat'
import * as notes from '#tests/season/steps-notes'
import { moveServer } from '#tests/season/steps-restore'
import * as time from '#tests/season/steps-time'
import { names } from '#tests/season/world'

const [absent, present, waiting, host] = names

/** A regular leaves their seat empty twice while a subscriber waits. Random steps hardly ever lead to that. */
export const emptySeatPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 2 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    seat.becomeRegular(absent),
    seat.becomeRegular(present),
    seat.rsvpToNext(waiting),
    seat.hostFromWaitlist(host),
    time.meetingStarts,
    atLatest(inOrder(seat.come(present), seat.expectAfterHours(25, absent, 'still'), notes.publish)),
    seat.rsvpFromNotes(waiting),
    moveServer,
    time.meetingStarts,
    atLatest(
      inOrder(
        seat.come(present),
        seat.expectAfterHours(23, absent, 'still'),
        seat.expectAfterHours(25, absent, 'no longer'),
        seat.expectAfterHours(40, present, 'still'),
        seat.rejoin(absent),
        seat.expectAfterHours(64, absent, 'still'),
      ),
    ),
    seat.unsubscribeInApp(present),
    seat.rejoin(present, 'regular-unsubscribed'),
    seat.stopBeingRegular(absent),
  ),
})
