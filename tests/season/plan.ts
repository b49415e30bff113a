import fc from 'fast-check'
import { type Step, weighted } from '#tests/season/step'
import * as guests from '#tests/season/steps-guests'
import * as organizer from '#tests/season/steps-organizer'
import * as time from '#tests/season/steps-time'
import { typedText } from '#tests/support/typed-text'

// The order of steps. Evenly random ones would rarely fill a waitlist on the last day, or restore what was canceled, so a
// season is made of episodes with random steps inside.

type Steps = fc.Arbitrary<Step | Step[]>

const inOrder = (...parts: Steps[]) => fc.tuple(...parts).map((steps) => steps.flat())
const maybe = (steps: Steps) => fc.oneof(steps, inOrder())

const anything = weighted(
  [6, guests.anyStep],
  [7, organizer.anyEventStep],
  [4, organizer.anyPeopleStep],
  [1, time.wait],
)

const episode = fc.oneof(
  { weight: 5, arbitrary: inOrder(anything, anything, anything) },
  { weight: 2, arbitrary: inOrder(organizer.cancel, anything, anything, organizer.restore) },
  {
    weight: 2,
    arbitrary: inOrder(time.stopWorker, anything, anything, anything, fc.oneof(time.startWorker, time.outage)),
  },
  { weight: 1, arbitrary: inOrder(guests.leaveList, maybe(organizer.tidySubscribers), anything, organizer.message) },
)

const oneEvent = inOrder(
  maybe(inOrder(organizer.announce, anything)),
  guests.rush,
  maybe(guests.setRegular),
  maybe(organizer.giveRole),
  organizer.approve,
  episode,
  episode,
  time.lastDay,
  guests.giveUpSeat,
  episode,
  time.eventEnds,
)

/** How the series begins, and what happens then. */
export type Plan = { settings: { repeat: string }; titles: { series: string; single: string }; steps: Step[] }

export const plans: fc.Arbitrary<Plan> = fc.record({
  settings: fc
    .record({
      format: organizer.format,
      questions: organizer.questions,
      repeat: fc.constantFrom('weekly', 'second'),
      capacity: fc.integer({ min: 1, max: 3 }),
      approves: fc.constantFrom(false, false, false, true),
    })
    .map(({ format, ...others }) => ({ ...format, ...others })),
  steps: inOrder(organizer.setDoorCode, oneEvent, organizer.publish, oneEvent),
  // The invariants tell the events in an email apart by their titles, so those of a series end in a number.
  titles: fc.record({ series: typedText(110).map((title) => `${title} #1`), single: typedText(120) }),
})
