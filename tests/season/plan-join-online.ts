import * as fc from 'fast-check'
import { inOrder, type Plan } from '#tests/season/plan'
import { rsvpToNext } from '#tests/season/steps-empty-seat'
import { joinOnlineInstead } from '#tests/season/steps-guests'
import { names } from '#tests/season/world'

const [seated, waiting] = names

/** A guest who waits for the room joins online instead. In a random season, that step rarely finds such a guest. */
export const joinOnlinePlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'hybrid', separateSeats: true, capacity: 1, onlineSeats: 3, repeat: 'weekly' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(rsvpToNext(seated), rsvpToNext(waiting), joinOnlineInstead),
})
