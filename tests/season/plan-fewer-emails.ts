import fc from 'fast-check'
import { setOwnWantsReminders } from '#domains/people/account/reminder-choice'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest } from '#tests/season/step'
import { come, rsvpToNext, stepAbout } from '#tests/season/steps-empty-seat'
import * as notes from '#tests/season/steps-notes'
import { moveServer } from '#tests/season/steps-restore'
import * as time from '#tests/season/steps-time'
import { names } from '#tests/season/world'

const [quiet, other] = names

/** One of two guests turns their reminders off, and both come. */
export const fewerEmailsPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 3 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    rsvpToNext(quiet),
    rsvpToNext(other),
    stepAbout(quiet, 'PERSON turns reminders off', ({ person }) => setOwnWantsReminders(person, false)),
    moveServer,
    time.joinOpens,
    time.meetingStarts,
    atLatest(inOrder(come(quiet), come(other), time.meetingEnds, notes.publish)),
    time.wait,
  ),
})
