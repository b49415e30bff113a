import { z } from 'zod'
import { choice, optional, prose } from '../../text.ts'

/** Who an organizer tells of a change. */
export const emailChoices = {
  /** True unless set. People who get or lose a seat are emailed in any case. */
  emailGuests: choice,
  /** Whether people who were invited and have not answered hear of a new time or place, or a cancellation. False unless set. */
  emailInvited: choice,
}

/** What an organizer decides when they confirm a change. */
export const choiceFields = {
  ...emailChoices,
  /** Goes into the emails, except those to people who were only invited. */
  note: optional(prose('The note', 1000)),
  /** Whether a new `place` only renames the old one, so that it keeps directions, door code and photo. False unless set. */
  samePlace: choice,
}

export const choicesBody = z.object(choiceFields)
export type Choices = Partial<z.output<typeof choicesBody>>
