import { z } from 'zod'
import { emailAddress, hasVisibleText, id, optional, prose, revisionNumber } from '#lib/text/schemas'
import { tField, tLater } from '#lib/translation/t'

export const reportBody = z.object({
  what: prose(tField('What happened'), 4000).refine(hasVisibleText, { error: tLater('Tell us what happened.') }),
  place: optional(prose(tField('Where and when'), 300, 'one')),
  contact: optional(emailAddress),
})
export type ReportBody = z.output<typeof reportBody>

/** An organizer's note on a report. `revision` is the one that they read, to detect concurrent edits. */
export const reportAnswer = z.object({
  id,
  revision: revisionNumber,
  note: prose(tField('The note'), 4000).default(''),
  state: z.enum(['open', 'closed'], { error: tLater('Choose whether to close it.') }),
})
export type ReportAnswer = z.output<typeof reportAnswer>
