export const peopleShown = ['everybody', 'organizers', 'subscribers', 'removed'] as const
export type PeopleShown = (typeof peopleShown)[number]

/** A person as organizers see them. */
export type DeskPerson = {
  id: string
  name: string
  email: string
  role: 'member' | 'organizer'
  createdAt: Date
  nameHidden: boolean
  removedAt: Date | null
  tags: string[]
}

/** A row of People. For a subscriber without an account, `id` is that of the subscription. */
export type ListedPerson = Omit<DeskPerson, 'role' | 'removedAt'> & {
  role: DeskPerson['role'] | 'subscriber'
  subscribed: boolean
}

/** `search` has words of a name, email address or tag. */
export type PeopleWish = { search: string; show: PeopleShown; page: number }

export type PeoplePage = {
  people: ListedPerson[]
  page: number
  pages: number
  /** The number of search results. */
  found: number
  /** Whether no one matches the search, so that the list has people with similar names instead. */
  similar: boolean
  counts: Record<PeopleShown, number>
}
