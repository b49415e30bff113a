import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { Pager } from '#components/organize/pager.tsx'
import { PeopleTable } from '#components/organize/people-table.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { AddOrganizer } from '#components/people/add-organizer.tsx'
import { PeopleSearch } from '#components/search/people-search.tsx'
import { paths } from '#lib/paths'
import { getPeople } from '#lib/people/queries'
import { peopleQuery } from '#lib/people/schema-manage-people'
import type { PeoplePage as Found, PeopleFilter, PeopleQuery } from '#lib/people/view-people-list'
import { currentSite } from '#lib/site/cached-settings'
import { formatCount } from '#lib/wording'
import { add } from './actions.ts'

export const metadata: Metadata = { title: 'Organize: people', robots: { index: false } }

export default async function PeoplePage({ searchParams }: PageProps<'/organize/people'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organizePeople())
  const asked = await searchParams
  const listQuery = peopleQuery.parse(asked)
  const people = await getPeople(actor, listQuery)
  if (!people.ok) return refusedPage(people.failure)
  const { timeZone } = await currentSite()
  const { counts, page, pages } = people.value
  const { search: q, show } = listQuery
  return (
    <Page className="group/organize">
      <OrganizeNav active="people" />
      <SuccessNotice done={asked.done} />
      <PageHeader title="People" lead="Members and subscribers. Organizers come first, then everyone by name." />
      <AddOrganizer key={String(asked.at)} action={add} />
      <PeopleSearch listQuery={listQuery} similar={people.value.similar} counts={counts} />
      <PeopleTable
        people={people.value.people}
        caption={peopleTableCaption(people.value, listQuery)}
        self={actor.id}
        zone={actor.timeZone ?? timeZone}
      />
      <Pager page={page} pages={pages} href={(to) => paths.organizePeople({ q, show, page: to })} />
    </Page>
  )
}

const filterNouns: Record<PeopleFilter, [one: string, several: string]> = {
  everybody: ['person', 'people'],
  organizers: ['organizer', 'organizers'],
  subscribers: ['subscriber', 'subscribers'],
  removed: ['blocked', 'blocked'],
}

function peopleTableCaption({ found, similar }: Found, { search, show }: PeopleQuery): string {
  const people = formatCount(found, ...filterNouns[search ? 'everybody' : show])
  return search ? `${people} with ${similar ? 'a name like ' : ''}“${search}”` : people
}
