import { z } from 'zod'
import { personName } from '#domains/people/person/schema'
import { accent, accessFields, language } from '#domains/site/schema'
import { checkbox, emailAddress, label, optional, prose } from '#lib/text/schemas'
import { timeZone } from '#lib/time/zone-input'
import { tField } from '#lib/translation/t'

/** The form that sets up a new community. `email` is omitted if the organizer is already signed in. */
export const newCommunity = z.object({
  name: label(tField('The community’s name'), 80),
  tagline: prose(tField('What you’re about'), 200, 'one').optional(),
  ownName: personName,
  email: optional(emailAddress),
  /** Whether the organizer’s address becomes the public contact address. */
  isContact: checkbox,
  /** Whether the sample’s library is added again after the sample is deleted. */
  keepsLibrary: checkbox.optional(),
  language: language.optional(),
  timeZone,
  accent,
  ...accessFields,
})

export type NewCommunity = z.output<typeof newCommunity>
