import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { Table } from '#components/ui/table.tsx'
import { type Subscriber, type SubscribersQuery, subscriptionOriginLabel } from '#lib/people/subscriptions/view'

type Props = {
  subscribers: readonly Subscriber[]
  listQuery: SubscribersQuery
  found: number
  zone: string
  remove: FormAction
}

/** Subscribers with their proof of consent: when, in which form, and from which IP address. */
export function SubscriberTable({ subscribers, listQuery: { search, show }, found, zone, remove }: Props): ReactNode {
  const ended = show === 'ended'
  const people = `${found} ${ended ? 'unsubscribed' : found === 1 ? 'subscriber' : 'subscribers'}`
  const nobody = ended
    ? 'No one has unsubscribed.'
    : 'No subscribers yet. Import your list, or share your site: the form is at the end of every page.'
  return (
    <Table
      caption={search ? `${people} with “${search}”` : people}
      showCaption={found > 0}
      empty={<EmptyState>{search ? 'No one with that name or email address.' : nobody}</EmptyState>}
      columns={[
        { label: 'Email' },
        { label: 'Confirmed' },
        { label: 'Signed up on' },
        ...(ended ? [{ label: 'Ended' }] : []),
        { label: 'Remove', hideLabel: true },
      ]}
      rows={subscribers.map((one) => ({
        key: one.id,
        cells: [
          <span key="email" className="inline-block font-semibold wrap-anywhere md:min-w-[12rem]">
            {one.email}
            {one.name ? <bdi className="block w-fit text-fine font-normal text-muted">{one.name}</bdi> : null}
          </span>,
          <span key="confirmed">
            <Timestamp at={one.confirmedAt} zone={zone} />
            {one.confirmedFrom ? (
              <span className="block text-fine text-muted wrap-anywhere">from {one.confirmedFrom}</span>
            ) : null}
          </span>,
          <span key="source">
            {subscriptionOriginLabel(one.source)}
            {one.importedFrom ? (
              <span className="block text-fine text-muted wrap-anywhere">{one.importedFrom}</span>
            ) : null}
          </span>,
          ...(one.endedAt
            ? [
                <span key="ended">
                  <Timestamp at={one.endedAt} zone={zone} />
                  {one.undeliverable ? <span className="block text-fine text-muted">Email bounced</span> : null}
                </span>,
              ]
            : []),
          <SingleButtonForm
            key="remove"
            action={remove}
            fields={{ id: one.id }}
            className="grid justify-items-start gap-2"
          >
            <ConfirmButton
              variant="quiet"
              size="small"
              question="Remove this subscriber?"
              text={`This deletes ${one.email} and the record that they agreed. They get no emails about new events unless they sign up again.`}
              yes="Remove"
            >
              Remove
              <span className="sr-only">: {one.email}</span>
            </ConfirmButton>
          </SingleButtonForm>,
        ],
      }))}
    />
  )
}
