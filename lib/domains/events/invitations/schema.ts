import { z } from 'zod'
import { maxInviteDays } from '#domains/events/recurrence/rules'
import { answers, nameChoiceFields, optionalTopic, seatChoiceFields } from '#domains/events/schema'
import { clearable, id, label, optional, prose } from '#lib/text/schemas'
import { timeZone } from '#lib/time/zone-input'
import { t, tField, tLater } from '#lib/translation/t'

const daysError = () => t('Enter a number of days from 1 to 90.')

export const inviteDays = clearable(
  z.coerce
    .number({ error: daysError })
    .int({ error: daysError })
    .min(1, { error: daysError })
    .max(maxInviteDays, { error: daysError }),
).describe(
  'How many days before an event subscribers are invited. Blank or null turns that off. If an edit omits it, the saved value stays.',
)

const topicHashes = z.string().regex(/^[\da-f.]{0,2000}$/, { error: tLater('Reload the preview, and try again.') })

/** An event's id, with the topics that an organizer was shown. */
export const shownTopicsBody = z.object({ id, topics: topicHashes })

export const announcementBody = z.object({
  action: z.enum(['send', 'send-late', 'save', 'try', 'hold', 'resume']),
  note: prose(tField('The note'), 1000).optional(),
  inviteDays,
  topics: topicHashes.optional().describe('The `topics` value of the preview. If omitted, the saved value stays.'),
})
export type AnnouncementAction = z.output<typeof announcementBody>

export const invitationBody = z.object({
  name: optional(label(tField('Your name'), 60)).describe('Ignored if the subscriber already has a name.'),
  formId: optional(id)
    .catch(undefined)
    .describe('A random id. A repeat with the same one, within ten minutes, gets the seat’s cookie too.'),
  ...seatChoiceFields,
  ...answers,
  // Without `alwaysNamed`: an invitation may have been forwarded, so it decides nothing about other events.
  named: nameChoiceFields.named,
  wasNamed: nameChoiceFields.wasNamed,
  timeZone: optional(timeZone).catch(undefined).describe('The guest’s time zone, for times in emails.'),
})
export type InvitationInput = z.output<typeof invitationBody>

export const invitationTopicBody = z.object({
  id: optional(id).describe('An id for the topic, made by the client, so that a retry creates no duplicate.'),
  topic: optionalTopic,
})

export const declineBody = z.object({
  action: z.enum(['decline', 'undo']),
  startsAt: optional(z.iso.datetime()).describe(
    'The start that the person saw. If the event has moved since, nothing is saved.',
  ),
})
export type DeclineInput = z.output<typeof declineBody>
