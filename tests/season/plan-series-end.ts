import * as fc from 'fast-check'
import { endSeries } from '#domains/events/series/commands-end'
import { inOrder, type Plan } from '#tests/season/plan'
import { step } from '#tests/season/step'
import * as breaks from '#tests/season/steps-breaks'
import * as time from '#tests/season/steps-time'

const endAfterSecondDate = step('The series ends after its second date', {}, ({ world }) => {
  world.choices = { emailInvited: true }
  return endSeries(world.organizer, world.seriesId, { ...world.choices, reason: 'We are done.', after: '2031-03-13' })
})

/** A series gets an end, then takes a break and resumes. Few random seasons end their series. */
export const seriesEndPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 2 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(endAfterSecondDate, time.meetingStarts, breaks.takeBreak, breaks.resume),
})
