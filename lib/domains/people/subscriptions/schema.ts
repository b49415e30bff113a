import { z } from 'zod'
import { emailAddress, id, linkToken, pageNumber, searchText } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'
import { formSources, subscriberFilters } from './view.ts'

export const subscribeBody = z.object({
  email: emailAddress,
  source: z
    .enum(formSources)
    .optional()
    .catch(undefined)
    .describe('Which of the site’s forms sent the request. API clients omit it.'),
})

export const subscriptionActionBody = z.object({
  action: z.enum(['confirm', 'unsubscribe', 'undo'], { error: tLater('Use one of the buttons.') }),
})
export type SubscriptionAction = z.output<typeof subscriptionActionBody>['action']

export const subscriptionParams = z.object({ token: linkToken })

export const subscriptionSwitch = z.object({ to: z.enum(['on', 'off']) })

export const subscriberIdBody = z.object({ id })

export const askedAddressBody = z.object({ email: emailAddress })

export const subscriberActionBody = z.object({ action: z.literal('remove'), id })

/** The query string of the list of subscribers. Invalid values are ignored. */
export const subscribersQuery = z
  .object({
    q: searchText,
    show: z.enum(subscriberFilters).catch('subscribed'),
    page: pageNumber,
  })
  .transform(({ q, ...filters }) => ({ ...filters, search: q }))
