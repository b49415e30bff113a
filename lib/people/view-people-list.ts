export const peopleFilters = ['everybody', 'organizers', 'subscribers', 'removed'] as const
export type PeopleFilter = (typeof peopleFilters)[number]

export type ManagedPerson = {
  id: string
  name: string
  email: string
  role: 'member' | 'organizer'
  createdAt: Date
  nameHidden: boolean
  removedAt: Date | null
  tags: string[]
}

/** A row in the organizers' list of people. For a subscriber without an account, `id` is the subscription's id. */
export type ListedPerson = Omit<ManagedPerson, 'role' | 'removedAt'> & {
  role: ManagedPerson['role'] | 'subscriber'
  subscribed: boolean
}

/** The filters for the list of people. `search` matches words of a name, email address or tag. */
export type PeopleQuery = { search: string; show: PeopleFilter; page: number }

export type PeoplePage = {
  people: ListedPerson[]
  page: number
  pages: number
  /** The number of search results. */
  found: number
  /** True if no one matched the search exactly, so the list shows people with similar names. */
  similar: boolean
  counts: Record<PeopleFilter, number>
}
