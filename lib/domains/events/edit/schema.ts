import { z } from 'zod'
import { choiceFields, emailChoices } from '#domains/events/changes/schema'
import { removalReason } from '#domains/events/guests/schema'
import {
  anyEventFields,
  cancelBody,
  eventEdit,
  hasBothTimes,
  readOnlyField,
  seatChoiceFields,
  timeMissing,
  withoutUnusedFields,
} from '#domains/events/schema'
import { emailAddress, id, label, revisionNumber } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

export const readOnlyEventFields = {
  id: readOnlyField,
  slug: readOnlyField,
  status: readOnlyField,
  cancelReason: readOnlyField,
}

/** The API's body to create an event. It gets the cover picture and privacy of the event `copyOf`. */
export const newEventBody = z.preprocess(
  withoutUnusedFields,
  z
    .strictObject({
      ...anyEventFields,
      mode: anyEventFields.mode.default('in-person'),
      timeZone: anyEventFields.timeZone.optional(),
      copyOf: id.optional(),
      ...readOnlyEventFields,
      revision: readOnlyField,
    })
    .refine(hasBothTimes, timeMissing),
)

export const eventPatchBody = eventEdit.extend({
  revision: revisionNumber.optional().describe('The revision that you read. If sent, a stale edit is refused.'),
  ...choiceFields,
  ...readOnlyEventFields,
  stoppedMessages: z.unknown().optional().describe('Ignored, so that you can send back the answer to an edit.'),
})
export type EventEditRequest = z.output<typeof eventPatchBody>

export const eventPostBody = z.preprocess(withoutUnusedFields, eventPatchBody.extend({ revision: revisionNumber }))

/** Actions that email refuse unknown fields, or a misspelled `emailGuests: false` would send. */
export const eventStatusBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('publish') }),
  z.object({ action: z.literal('unpublish') }),
  z.strictObject({ action: z.literal('cancel'), ...cancelBody.shape, ...emailChoices }),
  z.strictObject({ action: z.literal('restore'), ...choiceFields }),
  z.object({ action: z.literal('delete') }),
])
export type EventStatusAction = z.output<typeof eventStatusBody>

export const guestActionBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('add'), name: label(tField('The name'), 60), email: emailAddress, ...seatChoiceFields }),
  z.object({ action: z.literal('approve'), personId: id }),
  z.object({ action: z.literal('seat'), personId: id }),
  z.object({ action: z.literal('remove'), personId: id, reason: removalReason }),
])
