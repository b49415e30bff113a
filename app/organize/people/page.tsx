import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { AddOrganizer } from '#components/people/add-organizer.tsx'
import { BlockAddressForm } from '#components/people/block-address-form.tsx'
import { PeopleTable } from '#components/people/people-table.tsx'
import { UnconfirmedSubscribers } from '#components/people/subscriptions/unconfirmed-subscribers.tsx'
import { PeopleSearch } from '#components/search/people-search.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { getPeople } from '#domains/organize/queries-people'
import { peopleQuery } from '#domains/people/manage/schema'
import {
  type PeoplePage as Found,
  type PeopleFilter,
  type PeopleQuery,
  showsSubscriptions,
} from '#domains/people/manage/view'
import { getUnconfirmedImportedPeople } from '#domains/people/subscriptions/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { paths } from '#lib/paths'
import { typedSearchText } from '#lib/text/schemas'
import { t } from '#lib/translation/t'
import { add, block, withdraw } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: people'), robots: { index: false } })

export default async function PeoplePage({ searchParams }: PageProps<'/organize/people'>): Promise<ReactNode> {
  const asked = await searchParams
  const listQuery = peopleQuery.parse(asked)
  const { search: q, show, sort } = listQuery
  const href = (page: number) => paths.organizePeople({ q, show: show === 'everybody' ? '' : show, sort, page })
  const actor = await requireMember(href(listQuery.page))
  const people = await getPeople(actor, listQuery)
  if (!people.ok) return refusedPage(people.failure)
  const site = await currentSite()
  const { counts, unconfirmed, page, pages } = people.value
  return (
    <Page className="group/organize">
      <OrganizeNav active="people" />
      <SuccessNotice done={asked.done} />
      <PageHeader
        title={t('People')}
        actions={
          <>
            <ButtonLink href={paths.organizeAddPerson()} size="small">
              {t('Add someone')}
            </ButtonLink>
            <ButtonLink href={paths.organizeImport()} variant="secondary" size="small">
              {t('Import subscribers')}
            </ButtonLink>
          </>
        }
      />
      <AddOrganizer key={String(asked.at)} action={add} />
      {isMembersOnly(site) ? <BlockAddressForm action={block} /> : null}
      <PeopleSearch
        listQuery={listQuery}
        typed={typedSearchText.parse(asked.q)}
        similar={people.value.similar}
        counts={counts}
      />
      {show === 'subscribers' || q ? (
        <UnconfirmedSubscribers
          asked={await getUnconfirmedImportedPeople(actor, q)}
          fromForms={q ? 0 : unconfirmed}
          withdraw={isMembersOnly(site) ? withdraw : null}
        />
      ) : null}
      <p className="mb-4 flex flex-wrap gap-3 empty:hidden">
        {show === 'subscribers' && counts.subscribers > 0 ? (
          <ButtonLink href={paths.organizeMessages(null)} variant="secondary" size="small">
            {t('Write to subscribers')}
          </ButtonLink>
        ) : null}
        {showsSubscriptions(show) && counts.subscribers + counts.unsubscribed > 0 ? (
          <ButtonLink href={paths.api.subscriptions()} plain variant="secondary" size="small">
            {t('Download CSV')}
          </ButtonLink>
        ) : null}
      </p>
      <PeopleTable
        listQuery={listQuery}
        people={people.value.people}
        caption={peopleTableCaption(people.value, listQuery)}
        self={actor.id}
        zone={actor.timeZone ?? site.timeZone}
      />
      <Pager page={page} pages={pages} href={href} />
    </Page>
  )
}

const captions: Record<PeopleFilter, (count: number) => string> = {
  everybody: (count) => t('{count, plural, one {# person} other {# people}}', { count }),
  organizers: (count) => t('{count, plural, one {# organizer} other {# organizers}}', { count }),
  subscribers: (count) => t('{count, plural, one {# subscriber} other {# subscribers}}', { count }),
  unsubscribed: (count) => t('{count, plural, one {# unsubscribed} other {# unsubscribed}}', { count }),
  removed: (count) => t('{count, plural, one {# blocked} other {# blocked}}', { count }),
}

function peopleTableCaption({ found, similar }: Found, { search, show }: PeopleQuery): string {
  if (!search) return captions[show](found)
  return similar
    ? t('{count, plural, one {# person} other {# people}} with a name like “{search}”', { count: found, search })
    : t('{count, plural, one {# person} other {# people}} with “{search}”', { count: found, search })
}
