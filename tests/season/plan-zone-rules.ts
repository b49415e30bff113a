import * as fc from 'fast-check'
import { inOrder, type Plan } from '#tests/season/plan'
import { becomeRegular, rsvpToNext } from '#tests/season/steps-empty-seat'
import { moveServer } from '#tests/season/steps-restore'
import * as time from '#tests/season/steps-time'
import { scheduleMessage, storeWithOldRules } from '#tests/season/steps-zone-rules'
import { names } from '#tests/season/world'

const [regular, guest] = names

/** Two people get invites with outdated instants, and the hourly job corrects them, and a scheduled message. */
export const zoneRulePlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 2 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    storeWithOldRules,
    becomeRegular(regular),
    rsvpToNext(guest),
    scheduleMessage,
    time.startWorker,
    moveServer,
    time.lastDay,
    time.meetingStarts,
  ),
})
