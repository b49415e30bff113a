import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { forbiddenPage, requireMember } from '#app/guard'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { Pager } from '#components/organize/pager.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { LibraryFilter } from '#components/resources/library-filter.tsx'
import { LibraryItemTable } from '#components/resources/library-tables.tsx'
import { LinkProblemsNotice } from '#components/resources/link-problems-notice.tsx'
import { PendingSuggestionsNotice } from '#components/resources/suggestion-lists.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { countLinksToReview } from '#lib/notes/links-for-library'
import { paths } from '#lib/paths'
import { mayEditLibrary } from '#lib/resources/library/policy'
import { parseLibraryQuery } from '#lib/resources/library/schema-library'
import { hasLibraryFilters } from '#lib/resources/library/view-library'
import { getDeadLinkReport } from '#lib/resources/link-check/link-check'
import { getBrokenLinks } from '#lib/resources/mentions/queries'
import { getLibrary, getLibraryFilterOptions } from '#lib/resources/queries-library'
import { filterListBySearch } from '#lib/search/queries'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Organize: library'), robots: { index: false } })

const href = paths.organizeLibrary

export default async function OrganizeLibraryPage({
  searchParams,
}: PageProps<'/organize/library'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organizeLibrary())
  if (!mayEditLibrary(actor)) return forbiddenPage(t('Only organizers can edit the library.'))
  const asked = await searchParams
  const listQuery = parseLibraryQuery(asked) ?? {}
  const search = await filterListBySearch(actor, listQuery.q ?? '', ['resource', 'page'])
  const [library, choices, waiting, checks, broken] = await Promise.all([
    getLibrary(actor, { ...listQuery, sort: listQuery.sort ?? 'added' }, search?.ids),
    getLibraryFilterOptions(actor),
    countLinksToReview(actor),
    getDeadLinkReport(actor),
    getBrokenLinks(actor),
  ])
  return (
    <Page className="group/organize">
      <OrganizeNav active="library" />
      <SuccessNotice done={asked.done} />
      <PageHeader
        title={t('Library')}
        actions={
          <>
            <ButtonLink href={paths.organizeEntry('new')}>{t('New page')}</ButtonLink>
            <ButtonLink href={paths.organizeResource('new')} variant="secondary">
              {t('Add a resource')}
            </ButtonLink>
            {library.found > 0 ? (
              <ButtonLink href={paths.organizeDeadLinks()} variant="quiet">
                {t('Check links')}
              </ButtonLink>
            ) : null}
          </>
        }
      />
      <PendingSuggestionsNotice count={waiting} />
      {checks.ok && broken.ok ? <LinkProblemsNotice checks={checks.value} broken={broken.value} /> : null}
      {library.found > 0 || hasLibraryFilters(listQuery) ? (
        <LibraryFilter {...{ listQuery, library, choices, search, href }} defaultSort="added" />
      ) : null}
      {library.found > 0 ? (
        <LibraryItemTable items={library.items} />
      ) : (
        <EmptyState>
          {hasLibraryFilters(listQuery)
            ? t('Nothing found. Try fewer words or filters.')
            : t('Nothing here yet. Add a book, a talk, or a tool, or write a page.')}
        </EmptyState>
      )}
      <Pager page={library.page} pages={library.pages} href={(page) => href({ ...listQuery, page })} />
    </Page>
  )
}
