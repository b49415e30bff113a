import { z } from 'zod'
import { seatChoiceFields } from '#domains/events/schema'
import { emailAddress, hasVisibleText, id, label, optional, pageNumber, prose, searchText } from '#lib/text/schemas'
import { tField, tLater } from '#lib/translation/t'
import { guestListFilters, guestSorts, maxToApprove } from './view.ts'

/** The query string of a guest list. Invalid values are ignored. */
export const guestListQuery = z
  .object({
    q: searchText,
    show: z.enum(guestListFilters).catch('all'),
    sort: z.enum(guestSorts).catch('order'),
    page: pageNumber,
  })
  .transform(({ q, ...query }) => ({ ...query, search: q }))

/** The organizer's optional reason for removing a guest, which is emailed to that guest. */
export const removalReason = optional(
  prose(tField('The reason'), 1000).refine(hasVisibleText, {
    error: tLater('Give a reason in words, or leave it blank.'),
  }),
)

export const guestAddition = z.object({
  id,
  name: label(tField('The name'), 60),
  email: emailAddress,
  ...seatChoiceFields,
})
export const guestRemoval = z.object({ id, personId: id, reason: removalReason })

export const guestSeating = z.object({ id, personId: id, overLimit: z.literal('yes').optional() })

/** The form that approves guests. `personId` holds their ids, separated by spaces. */
export const guestApproval = z.object({
  id,
  personId: z
    .string()
    .transform((ids) => ids.split(' '))
    .pipe(z.array(id).max(maxToApprove)),
})
