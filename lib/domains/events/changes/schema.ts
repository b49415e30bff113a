import { z } from 'zod'
import { optional, optionalBoolean, prose } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

export const emailChoices = {
  emailGuests: optionalBoolean.describe(
    'Whether to email the guests. Defaults to true. People who get or lose a seat are always emailed.',
  ),
  emailInvited: optionalBoolean.describe(
    'Whether to email invited people who haven’t answered about a new time or place, or a cancellation. Defaults to true, whatever `emailGuests` says.',
  ),
}

/** What an organizer decides when they confirm a change. */
export const choiceFields = {
  ...emailChoices,
  note: optional(prose(tField('The note'), 1000)).describe(
    'A note for the emails. People who were only invited don’t get it.',
  ),
  samePlace: optionalBoolean.describe(
    'Whether a new `place` only renames the old one, which keeps its directions, door code, photo and scheduled messages. Defaults to false.',
  ),
}

export const choicesBody = z.object(choiceFields)
export type Choices = Partial<z.output<typeof choicesBody>>

/** A scheduled message that a change has turned into a draft. */
const stoppedMessage = z.strictObject({ id: z.uuid(), eventId: z.uuid(), subject: z.string() })
export type StoppedMessage = z.output<typeof stoppedMessage>

export const stoppedMessages = z
  .array(stoppedMessage)
  .describe('The scheduled messages that this change turned into drafts. Check them, and send them again.')

export const answerOfChange = z.strictObject({ stoppedMessages }).nullable().describe('Null if no message was stopped.')

export function toAnswerOfChange(stopped: StoppedMessage[]): z.output<typeof answerOfChange> {
  return stopped.length > 0 ? { stoppedMessages: stopped } : null
}
