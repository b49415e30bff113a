import { z } from 'zod'
import { timeZone } from '../dates.ts'
import { personName } from '../people/schema.ts'
import { accent } from '../site/schema.ts'
import { checkbox, emailAddress, label, optional } from '../text.ts'

/** The form that starts a community. Someone who is already its organizer gives no `email`. */
export const newCommunity = z.object({
  name: label('The community’s name', 80),
  ownName: personName,
  email: optional(emailAddress),
  /** Whether the organizer’s address becomes the public contact address. */
  isContact: checkbox,
  timeZone,
  accent,
  notesHidden: checkbox,
})

export type NewCommunity = z.output<typeof newCommunity>
