/** The forms that offer emails about future events; `api` is a program. */
export const formSources = ['home', 'footer', 'event', 'page'] as const
export type FormSource = (typeof formSources)[number]

/** Where someone asked for emails about future events. With `import`, an organizer stated that they agreed. */
export const subscriptionSources = [...formSources, 'rsvp', 'settings', 'api', 'import', 'import-confirmed'] as const
export type SubscriptionSource = (typeof subscriptionSources)[number]

export const subscribersShown = ['subscribed', 'ended'] as const
export type SubscribersShown = (typeof subscribersShown)[number]

/** A subscriber with the proof of consent, for organizers. */
export type Subscriber = {
  id: string
  email: string
  source: SubscriptionSource
  /** Where an imported list is from. */
  importedFrom: string | null
  /** That of their account, or else the one in that list. */
  name: string | null
  askedAt: Date
  confirmedAt: Date
  /** An IP address. */
  confirmedFrom: string | null
  endedAt: Date | null
  /** Their mail server says that there is no such mailbox. */
  undeliverable: boolean
}

/** Imported people who were asked to confirm. `emails` are the first of them. */
export type Asked = { count: number; emails: string[] }

/** `search` is part of an email address, or of the name in an imported list. */
export type SubscribersWish = { search: string; show: SubscribersShown; page: number }

export type SubscribersPage = {
  subscribers: Subscriber[]
  page: number
  pages: number
  /** The number of search results. */
  found: number
  counts: Record<SubscribersShown, number>
  /** The number of email addresses that were entered and never confirmed. */
  unconfirmed: number
}

const words: Record<SubscriptionSource, string> = {
  home: 'Home page',
  footer: 'Footer',
  event: 'Past event',
  page: 'Sign-up page',
  rsvp: 'RSVP',
  settings: 'Settings',
  api: 'API',
  import: 'Import, on an organizer’s word',
  'import-confirmed': 'Import, confirmed by email',
}

/** Where someone subscribed, in words. */
export function sourceLabel(source: string): string {
  return Object.hasOwn(words, source) ? words[source as SubscriptionSource] : source
}
