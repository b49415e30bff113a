import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { Button } from '#components/ui/button.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { paths } from '#lib/paths'
import { type SubscriberFilter, type SubscribersQuery, subscriberFilters } from '#lib/people/subscriptions/view'

const filterLabels: Record<SubscriberFilter, string> = { subscribed: 'Subscribed', ended: 'Unsubscribed' }

type Props = { listQuery: SubscribersQuery; counts: Record<SubscriberFilter, number> }

/** Searches subscribers by part of a name or email address. A plain form, which works without JavaScript. */
export function SubscriberSearch({ listQuery: { search, show }, counts }: Props): ReactNode {
  const links = subscriberFilters.map((each) => ({
    label: filterLabels[each],
    href: paths.organizeSubscribers({ q: search, show: each === 'subscribed' ? '' : each }),
    current: each === show,
    count: counts[each],
  }))
  return (
    <>
      <search>
        <form method="get" action={paths.organizeSubscribers()} className="mb-6 flex items-end gap-3">
          {show === 'subscribed' ? null : <input type="hidden" name="show" value={show} />}
          <div className="min-w-0 max-w-[20rem] flex-1">
            <TextInput
              scope="subscribers"
              name="q"
              type="search"
              label="Name or email address"
              defaultValue={search}
              maxLength={100}
            />
          </div>
          <Button type="submit" variant="secondary">
            Find
          </Button>
        </form>
      </search>
      <FilterLinks label="Show" links={links} />
    </>
  )
}
