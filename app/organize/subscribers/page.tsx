import { redirect } from 'next/navigation'
import { subscribersQuery } from '#domains/people/subscriptions/schema'
import { paths } from '#lib/paths'
// Keep this page's server action, because a form that was opened before a site upgrade still posts to this URL.
import './actions.ts'

/** Redirects from the subscriber list's former URL, keeping the search, filter, sort order and page number. */
export default async function SubscribersPage({ searchParams }: PageProps<'/organize/subscribers'>): Promise<never> {
  const { search, show, page } = subscribersQuery.parse(await searchParams)
  redirect(
    paths.organizePeople({ q: search, show: show === 'ended' ? 'unsubscribed' : 'subscribers', sort: 'newest', page }),
  )
}
