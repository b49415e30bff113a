import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { DoneNotice } from '#components/desk/done-notice.tsx'
import { Pager } from '#components/desk/pager.tsx'
import { PeopleTable } from '#components/desk/people-table.tsx'
import { DeskNav } from '#components/layout/desk-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { PeopleSearch } from '#components/search/people-search.tsx'
import { paths } from '#lib/paths'
import { getPeople } from '#lib/people/queries'
import { peopleWish } from '#lib/people/schema-organizers'
import type { PeoplePage as Found, PeopleWish } from '#lib/people/view-organizers'
import { currentSite } from '#lib/site/current'
import { counted } from '#lib/wording'

export const metadata: Metadata = { title: 'Organize: people', robots: { index: false } }

export default async function PeoplePage({ searchParams }: PageProps<'/organize/people'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organizePeople())
  const asked = await searchParams
  const wish = peopleWish.parse(asked)
  const people = await getPeople(actor, wish)
  if (!people.ok) return refusedPage(people.failure)
  const { timeZone } = await currentSite()
  const { counts, page, pages } = people.value
  const { search: q, show } = wish
  return (
    <Page className="group/desk">
      <DeskNav active="people" />
      <DoneNotice done={asked.done} />
      <PageHeader title="People" lead="Everyone with an account. Organizers can manage the site and every event." />
      <PeopleSearch wish={wish} similar={people.value.similar} counts={counts} />
      <PeopleTable
        people={people.value.people}
        caption={caption(people.value, wish)}
        self={actor.id}
        zone={actor.timeZone ?? timeZone}
      />
      <Pager page={page} pages={pages} href={(to) => paths.organizePeople({ q, show, page: to })} />
    </Page>
  )
}

function caption({ found, similar, counts }: Found, { search, show }: PeopleWish): string {
  if (similar) return `${counted(found, 'person', 'people')} with a name like “${search}”`
  if (search) return `${counted(found, 'person', 'people')} with “${search}”`
  if (show === 'removed') return `${found} blocked`
  const members = counts.everybody - counts.organizers
  const organizers = counted(counts.organizers, 'organizer')
  return show === 'organizers' ? organizers : `${organizers}, ${counted(members, 'member')}`
}
