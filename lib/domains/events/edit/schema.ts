import { z } from 'zod'
import { choiceFields, emailChoices } from '#domains/events/changes/schema'
import { removalReason } from '#domains/events/guests/schema'
import {
  anyEventFields,
  cancelBody,
  eventPatch,
  hasBothTimes,
  seatChoiceFields,
  timeMissing,
  withoutUnusedFields,
} from '#domains/events/schema'
import { emailAddress, id, label, revisionNumber } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

/** The API's body to create an event. It gets the cover picture and privacy of the event `copyOf`. */
export const newEventBody = z.preprocess(
  withoutUnusedFields,
  z
    .object({
      ...anyEventFields,
      mode: anyEventFields.mode.default('in-person'),
      timeZone: anyEventFields.timeZone.optional(),
      copyOf: id.optional(),
    })
    .refine(hasBothTimes, timeMissing),
)

/** The API's body to edit an event: all its fields, and the revision that the client read. */
export const eventEditBody = z.preprocess(
  withoutUnusedFields,
  z.object({ ...anyEventFields, revision: revisionNumber, ...choiceFields }).refine(hasBothTimes, timeMissing),
)

/** The API's body to change some fields of an event. Unknown fields are refused, or a misspelled one would do nothing. */
export const eventPatchBody = eventPatch.extend({
  revision: revisionNumber.optional().describe('The revision that you read. If sent, a stale edit is refused.'),
  ...choiceFields,
})

export const eventStatusBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('publish') }),
  z.object({ action: z.literal('unpublish') }),
  z.object({ action: z.literal('cancel'), ...cancelBody.shape, ...emailChoices }),
  z.object({ action: z.literal('restore'), ...choiceFields }),
  z.object({ action: z.literal('delete') }),
])
export type EventStatusAction = z.output<typeof eventStatusBody>

export const guestActionBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('add'), name: label(tField('The name'), 60), email: emailAddress, ...seatChoiceFields }),
  z.object({ action: z.literal('approve'), personId: id }),
  z.object({ action: z.literal('seat'), personId: id }),
  z.object({ action: z.literal('remove'), personId: id, reason: removalReason }),
])
