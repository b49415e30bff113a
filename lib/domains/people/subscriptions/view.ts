import { perLanguage } from '#lib/language'
import type { PagePosition } from '#lib/paging'
import { t } from '#lib/translation/t'

/** The places on the site that have a form to subscribe to emails about future events. */
export const formSources = ['home', 'footer', 'event', 'page', 'card'] as const
export type FormSource = (typeof formSources)[number]

/** Where someone asked for emails about future events. With `import`, an organizer stated that they agreed. */
export const subscriptionSources = [...formSources, 'rsvp', 'settings', 'api', 'import', 'import-confirmed'] as const
export type SubscriptionSource = (typeof subscriptionSources)[number]

export const subscriberFilters = ['subscribed', 'ended'] as const
export type SubscriberFilter = (typeof subscriberFilters)[number]

/** A subscriber with the proof of consent, for organizers. */
export type Subscriber = {
  id: string
  email: string
  source: SubscriptionSource
  importedFrom: string | null
  /** The name in the subscriber's account, or else the name from the imported list. */
  name: string | null
  askedAt: Date
  confirmedAt: Date
  /** The IP address from which the subscription was confirmed. */
  confirmedFrom: string | null
  endedAt: Date | null
  /** True after a bounce: their mail server reported that the mailbox doesn't exist. */
  undeliverable: boolean
  /** True if only a block has ended it. Unblocking resumes it. */
  pausedByBlock: boolean
}

/** Imported people who were asked to confirm and have not. `emails` has only the first 500. */
export type UnconfirmedImports = { count: number; emails: string[] }

/** The filters for the list of subscribers. `search` matches part of an email address or name. */
export type SubscribersQuery = { search: string; show: SubscriberFilter; page: number }

export type SubscribersPage = PagePosition & {
  subscribers: Subscriber[]
  /** The number of search results. */
  found: number
  counts: Record<SubscriberFilter, number>
  /** The number of email addresses that were entered in a subscribe form and never confirmed. */
  unconfirmed: number
}

const sourceLabels = perLanguage(
  (): Record<SubscriptionSource, string> => ({
    home: t('Home page'),
    footer: t('Footer'),
    event: t('Past event'),
    page: t('Sign-up page'),
    card: t('Notes, library or About'),
    rsvp: t('RSVP'),
    settings: t('Settings'),
    api: 'API',
    import: t('Import, on an organizer’s word'),
    'import-confirmed': t('Import, confirmed by email'),
  }),
)

/** The label for where someone subscribed. An unknown source is returned unchanged. */
export function subscriptionOriginLabel(source: string): string {
  return Object.hasOwn(sourceLabels(), source) ? sourceLabels()[source as SubscriptionSource] : source
}
