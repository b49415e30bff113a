import { redirect } from 'next/navigation'
import { paths } from '#lib/paths'
import { subscribersQuery } from '#lib/people/subscriptions/schema'
// A form that was opened before an upgrade still posts its action to this address.
import './actions.ts'

/** The former address of the list of subscribers. Keeps its search, filter, order and page. */
export default async function SubscribersPage({ searchParams }: PageProps<'/organize/subscribers'>): Promise<never> {
  const { search, show, page } = subscribersQuery.parse(await searchParams)
  redirect(
    paths.organizePeople({ q: search, show: show === 'ended' ? 'unsubscribed' : 'subscribers', sort: 'newest', page }),
  )
}
