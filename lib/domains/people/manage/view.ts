import type { PagePosition } from '#lib/paging'

export const peopleFilters = ['everybody', 'organizers', 'subscribers', 'unsubscribed', 'removed'] as const
export type PeopleFilter = (typeof peopleFilters)[number]

/** The list is sorted by name, unless it asks for one of these. `came`: most events attended first. */
export const peopleSorts = ['newest', 'came'] as const
export type PeopleSort = (typeof peopleSorts)[number]

/** Whether the list shows subscriptions, with their origin, in place of roles. */
export const showsSubscriptions = (show: PeopleFilter): boolean => show === 'subscribers' || show === 'unsubscribed'

export type ManagedPerson = {
  id: string
  name: string
  email: string
  role: 'member' | 'organizer'
  createdAt: Date
  nameHidden: boolean
  hasSignedIn: boolean
  removedAt: Date | null
  tags: string[]
}

/** A row in the organizers' list of people. For a subscriber without an account, `id` is the subscription's id. */
export type ListedPerson = Omit<ManagedPerson, 'role' | 'removedAt' | 'createdAt' | 'hasSignedIn'> & {
  role: ManagedPerson['role'] | 'subscriber'
  subscribed: boolean
  blocked: boolean
  /** When the person joined. In a list of subscriptions, when their subscription began or ended. */
  since: Date
  /** How many past events they are known to have attended. */
  came: number
  /** Where they subscribed; null if they never did. */
  source: string | null
  importedFrom: string | null
  undeliverable: boolean
}

/** The filters for the list of people. `search` matches words of a name, email address or tag. */
export type PeopleQuery = { search: string; show: PeopleFilter; sort?: PeopleSort | undefined; page: number }

export type PeoplePage = PagePosition & {
  people: ListedPerson[]
  /** The number of search results. */
  found: number
  /** True if no one matched the search exactly, so the list shows people with similar names. */
  similar: boolean
  counts: Record<PeopleFilter, number>
  /** The number of email addresses that were entered in a subscribe form and never confirmed. */
  unconfirmed: number
  /** How many blocked people are in no list, because their data was erased. */
  erasedBlocked: number
}

export type SuggestedPerson = Pick<ManagedPerson, 'name' | 'email'>
