import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { PageHeader } from '#components/layout/page.tsx'
import { ToolbarAddLink, toolbarIds } from '#components/organize/list-toolbar.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { AddOrganizer } from '#components/people/add-organizer.tsx'
import { BlockAddressForm } from '#components/people/block-address-form.tsx'
import { ErasedBlocks } from '#components/people/erased-blocks.tsx'
import { PeopleMenu } from '#components/people/people-menu.tsx'
import { PeopleTable } from '#components/people/people-table.tsx'
import { UnconfirmedSubscribers } from '#components/people/subscriptions/unconfirmed-subscribers.tsx'
import { PeopleToolbar } from '#components/search/people-toolbar.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { getPeople } from '#domains/organize/queries-people'
import { peopleQuery } from '#domains/people/manage/schema'
import type { PeoplePage as Found, PeopleFilter, PeopleQuery } from '#domains/people/manage/view'
import { getUnconfirmedImportedPeople } from '#domains/people/subscriptions/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { type PeoplePanel, paths } from '#lib/paths'
import { typedSearchText } from '#lib/text/schemas'
import { t } from '#lib/translation/t'
import { add, block, unblock, withdraw } from './actions.ts'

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
  const { counts, unconfirmed, erasedBlocked, page, pages } = people.value
  const askedToSubscribe = await getUnconfirmedImportedPeople(actor, q)
  const membersOnly = isMembersOnly(site)
  const showsErased = erasedBlocked > 0 && mayLookForErased(people.value, listQuery)
  const panel = (name: PeoplePanel) => ({
    isOpen: asked.open === name,
    closeHref: href(page),
    openerId: toolbarIds.menu,
  })

  return (
    <OrganizePage active="people" className="group/organize">
      <SuccessNotice done={asked.done} />
      <PageHeader title={t('People')} />
      <PeopleToolbar
        listQuery={listQuery}
        typed={typedSearchText.parse(asked.q)}
        similar={people.value.similar}
        counts={{ ...counts, removed: counts.removed + erasedBlocked }}
        hasUnconfirmed={askedToSubscribe.count + unconfirmed > 0}
      >
        <ToolbarAddLink href={paths.organizeAddPerson()} label={t('Add someone')} />
        <PeopleMenu listQuery={listQuery} counts={counts} membersOnly={membersOnly} />
      </PeopleToolbar>
      <AddOrganizer key={String(asked.at)} action={add} panel={panel('organizer')} />
      {membersOnly ? <BlockAddressForm action={block} panel={panel('block')} /> : null}
      {show === 'subscribers' || q ? (
        <UnconfirmedSubscribers
          asked={askedToSubscribe}
          fromForms={q ? 0 : unconfirmed}
          withdraw={membersOnly ? withdraw : null}
        />
      ) : null}
      {showsErased && !q && counts.removed === 0 ? null : (
        <PeopleTable
          listQuery={listQuery}
          people={people.value.people}
          caption={peopleTableCaption(people.value, listQuery)}
          self={actor.id}
          zone={actor.timeZone ?? site.timeZone}
        />
      )}
      <Pager page={page} pages={pages} href={href} />
      {showsErased ? <ErasedBlocks count={erasedBlocked} unblock={unblock} /> : null}
    </OrganizePage>
  )
}

/** An organizer looks for an erased person among the blocked, or searches for their address in vain. */
function mayLookForErased({ found, similar }: Found, { search, show }: PeopleQuery): boolean {
  return show === 'removed' || (search.includes('@') && (found === 0 || similar))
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
