import { z } from 'zod'
import { optional, optionalBoolean, prose } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

export const emailChoices = {
  emailGuests: optionalBoolean.describe(
    'Whether to email the guests. Defaults to true. People who get or lose a seat are always emailed.',
  ),
  emailInvited: optionalBoolean.describe(
    'Whether to email invited people who haven’t answered about a new time or place, or a cancellation. Defaults to false.',
  ),
}

/** What an organizer decides when they confirm a change. */
export const choiceFields = {
  ...emailChoices,
  note: optional(prose(tField('The note'), 1000)).describe(
    'A note for the emails. People who were only invited don’t get it.',
  ),
  samePlace: optionalBoolean.describe(
    'Whether a new `place` only renames the old one, which keeps its directions, door code and photo. Defaults to false.',
  ),
}

export const choicesBody = z.object(choiceFields)
export type Choices = Partial<z.output<typeof choicesBody>> & { isFromProgram?: true }

/** The choices of a request to the API. */
export const programChoicesOf = (sent: Choices): Choices => ({ ...sent, isFromProgram: true })
