import * as fc from 'fast-check'
import { POST as switchRoute } from '#app/api/reminders/[token]/route'
import { setOwnWantsReminders } from '#domains/people/account/reminder-choice'
import { post } from '#tests/season/browser'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest } from '#tests/season/step'
import { come, rsvpToNext, stepAbout, tokenIn } from '#tests/season/steps-empty-seat'
import * as notes from '#tests/season/steps-notes'
import { restoreWithOverdueMessage } from '#tests/season/steps-restore'
import { opensAllLinks } from '#tests/season/steps-stranger'
import * as time from '#tests/season/steps-time'
import { laptopOf } from '#tests/season/users'
import { type Name, names } from '#tests/season/world'

const [quiet, other] = names

const turnOffByLink = (name: Name) =>
  stepAbout(name, 'PERSON turns reminders off by the link in the thank-you', ({ world, person }) =>
    post(laptopOf(world, person), switchRoute, { token: tokenIn(person, 'event-thanks', 'reminders') }, { to: 'off' }),
  )

/** One of two guests turns their reminders off, and both come. The other does so afterward, by an emailed link. */
export const fewerEmailsPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 3 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    rsvpToNext(quiet),
    rsvpToNext(other),
    stepAbout(quiet, 'PERSON turns reminders off', ({ person }) => setOwnWantsReminders(person, false)),
    restoreWithOverdueMessage,
    time.joinOpens,
    time.meetingStarts,
    atLatest(inOrder(come(quiet), come(other), time.meetingEnds, notes.publish)),
    time.wait,
    turnOffByLink(other),
    opensAllLinks,
  ),
})
