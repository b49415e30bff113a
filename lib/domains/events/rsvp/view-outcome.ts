import type { EventRole } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import type { RsvpAction } from '#domains/events/schema'
import { t, tLater } from '#lib/translation/t'
import type { RsvpActionResult } from './commands-name-and-topic.ts'

/** What a guest just did on the page of their RSVP link, as its `?done=` says. `unknown` stands for any other text. */
export type RsvpOutcome = RsvpAction['action'] | NonNullable<RsvpActionResult['outcome']> | 'unknown'

/** The sentence that the page adds for a guest with a seat, and for one on the waitlist. */
type OutcomeMessages = {
  withSeat?: (roles: readonly EventRole[]) => string | null
  onWaitlist?: () => string
}

const inviteIsComing = tLater('We’re emailing you a calendar invite.')
const changeIsSaved = tLater('Your change is saved.')

function rolesAreBack(roles: readonly EventRole[]): string | null {
  return roles.length > 0 ? t('You’re {roles} again. Thank you!', { roles: rolesPhrase(roles) }) : null
}

export const outcomeMessages: Record<RsvpOutcome, OutcomeMessages> = {
  confirm: { withSeat: inviteIsComing },
  accept: { withSeat: inviteIsComing },
  unchanged: { withSeat: tLater('You already had a seat, so we didn’t add another.') },
  keep: { withSeat: tLater('Thanks for telling us. See you there.') },
  switch: { withSeat: tLater('We’re emailing you the details.') },
  save: { withSeat: changeIsSaved, onWaitlist: changeIsSaved },
  change: { withSeat: changeIsSaved, onWaitlist: changeIsSaved },
  party: { withSeat: changeIsSaved, onWaitlist: changeIsSaved },
  answer: { withSeat: changeIsSaved, onWaitlist: changeIsSaved },
  'plus-one': { withSeat: changeIsSaved, onWaitlist: changeIsSaved },
  bring: { withSeat: tLater('You brought your topic back.') },
  'let-go': { withSeat: tLater('You dropped your topic.') },
  undo: { withSeat: rolesAreBack, onWaitlist: tLater('Someone else has your seat now.') },
  cancel: {},
  'stop-moderating': {},
  unknown: {},
}

/** Whether the form that led to this outcome has a field for a topic. */
export function mayHaveSentTopic(done: RsvpOutcome | null): boolean {
  return done === 'confirm' || done === 'unchanged' || done === 'plus-one' || done === 'change'
}

/** Reads `?done=`. Null if the address has none, or several. */
export function rsvpOutcomeOf(done: string | string[] | undefined): RsvpOutcome | null {
  if (typeof done !== 'string') return null

  return Object.hasOwn(outcomeMessages, done) ? (done as RsvpOutcome) : 'unknown'
}
