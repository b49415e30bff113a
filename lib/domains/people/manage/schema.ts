import { z } from 'zod'
import { hostsText } from '#domains/site/schema'
import { emailAddress, id, label, optional, pageNumber, personTagList, searchText } from '#lib/text/schemas'
import { tField, tLater } from '#lib/translation/t'
import { peopleFilters, peopleSorts } from './view.ts'

/** The query string of the list of people. Invalid values are ignored. */
export const peopleQuery = z
  .object({
    q: searchText,
    show: z.enum(peopleFilters).catch('everybody'),
    sort: z.enum(peopleSorts).optional().catch(undefined),
    page: pageNumber,
  })
  .transform(({ q, ...filters }) => ({ ...filters, search: q }))

/** The form for a person’s tags. Tags are lowercased to avoid duplicates. `seen` has the tags that the form showed. */
export const tagsBody = z.object({
  personId: id,
  tags: z
    .string({ error: tLater('The tags are missing.') })
    .toLowerCase()
    .pipe(personTagList),
  seen: z.string().default(''),
})

export const nameCorrectionBody = z.object({ id, name: label(tField('The name'), 60) })

export const removalBody = z.object({ personId: id, to: z.enum(['removed', 'back']) })

/** The form that adds an organizer. `name` is used only if their account has no name yet. */
export const blockedAddressBody = z.object({ email: emailAddress })

export const newOrganizerBody = z.object({ email: emailAddress, name: optional(label(tField('The name'), 60)) })

/** The form with which an organizer leaves. `revision` is that of the site's settings, as the form showed them. */
export const handoverBody = z.object({
  personId: id,
  successorId: z.guid({ error: tLater('Choose who takes over.') }),
  hosts: hostsText,
  contactEmail: optional(emailAddress),
  revision: z.coerce.number().int(),
})
export type Handover = Omit<z.output<typeof handoverBody>, 'personId'>
