import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { Pager } from '#components/organize/pager.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { SubscriberSearch } from '#components/people/subscriptions/subscriber-search.tsx'
import { SubscriberTable } from '#components/people/subscriptions/subscriber-table.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { paths } from '#lib/paths'
import { getSubscribers, getUnconfirmedImportedPeople } from '#lib/people/subscriptions/queries'
import { subscribersQuery } from '#lib/people/subscriptions/schema'
import { currentSite } from '#lib/site/cached-settings'
import { formatCount } from '#lib/wording'
import { remove } from './actions.ts'

export const metadata: Metadata = { title: 'Organize: mailing list', robots: { index: false } }

export default async function SubscribersPage({
  searchParams,
}: PageProps<'/organize/subscribers'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organizeSubscribers())
  const asked = await searchParams
  const listQuery = subscribersQuery.parse(asked)
  const found = await getSubscribers(actor, listQuery)
  if (!found.ok) return refusedPage(found.failure)
  const { subscribers, counts, unconfirmed, page, pages } = found.value
  const { search: q, show } = listQuery
  const waiting = await getUnconfirmedImportedPeople(actor, q)
  return (
    <Page className="group/organize">
      <OrganizeNav active="subscribers" />
      <SuccessNotice done={asked.done} />
      <PageHeader
        title="Mailing list"
        lead="When and where each subscriber agreed to get invitations, newest first."
        actions={
          <>
            <ButtonLink href={paths.organizeImport()} size="small">
              Import subscribers
            </ButtonLink>
            {counts.subscribed > 0 ? (
              <ButtonLink href={paths.organizeMessages(null)} variant="secondary" size="small">
                Write to subscribers
              </ButtonLink>
            ) : null}
            {counts.subscribed + counts.ended > 0 ? (
              <ButtonLink href={paths.api.subscriptions()} variant="secondary" size="small" plain>
                Download CSV
              </ButtonLink>
            ) : null}
          </>
        }
      />
      <SubscriberSearch listQuery={listQuery} counts={counts} />
      {waiting.count > 0 ? (
        <details className="fold mb-6">
          <summary>Asked, but not confirmed yet: {waiting.count.toLocaleString('en-US')}</summary>
          <ul className="text-fine wrap-anywhere md:columns-3">
            {waiting.emails.map((email) => (
              <li key={email}>{email}</li>
            ))}
          </ul>
          {waiting.count > waiting.emails.length ? (
            <p className="mt-2 text-fine text-muted">Search to find the others.</p>
          ) : null}
        </details>
      ) : null}
      <SubscriberTable
        subscribers={subscribers}
        listQuery={listQuery}
        found={found.value.found}
        zone={actor.timeZone ?? (await currentSite()).timeZone}
        remove={remove}
      />
      {unconfirmed > 0 ? (
        <p className="mt-4 text-fine text-muted">
          {formatCount(unconfirmed, 'more person hasn’t', 'more people haven’t')} confirmed yet. Requests expire after 7
          days.
        </p>
      ) : null}
      <Pager page={page} pages={pages} href={(to) => paths.organizeSubscribers({ q, show, page: to })} />
    </Page>
  )
}
