import { z } from 'zod'
import { emailAddress, id, label, optional, pageNumber, searchText, tagList } from '../text.ts'
import { peopleShown } from './view-organizers.ts'

/** The query string of the list of people. Invalid values are ignored. */
export const peopleWish = z
  .object({
    q: searchText,
    show: z.enum(peopleShown).catch('everybody'),
    page: pageNumber,
  })
  .transform(({ q, ...wish }) => ({ ...wish, search: q }))

/** A person’s tags, in lower case, so that the same tag is always written the same way. `seen`: those that the form showed. */
export const tagsBody = z.object({
  personId: id,
  tags: z.string('The tags are missing.').toLowerCase().pipe(tagList),
  seen: z.string().default(''),
})

export const removalBody = z.object({ personId: id, to: z.enum(['removed', 'back']) })

/** Who becomes an organizer. `name` only counts if their account has none. */
export const newOrganizerBody = z.object({ email: emailAddress, name: optional(label('The name', 60)) })
