import * as fc from 'fast-check'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest } from '#tests/season/step'
import * as board from '#tests/season/steps-board'
import { come, rsvpToNext } from '#tests/season/steps-empty-seat'
import { moveAfterClose } from '#tests/season/steps-meetings'
import * as messages from '#tests/season/steps-messages'
import * as time from '#tests/season/steps-time'
import { names } from '#tests/season/world'

const [guest] = names

/**
 * No one comes, so the organizer closes the board and postpones the event. On the new day a guest comes, and then it can't
 * move again. A random season's meeting has always taken place, and its messages rarely stay on an RSVP page.
 */
export const postponedPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 3 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    rsvpToNext(guest),
    time.meetingStarts,
    atLatest(inOrder(messages.writeToSeated, messages.takeOff, board.close, moveAfterClose)),
    time.meetingStarts,
    atLatest(inOrder(board.reopen, come(guest), board.close, moveAfterClose)),
  ),
})
