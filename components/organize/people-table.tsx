import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { ListedPerson } from '#lib/people/view-people-list'
import { Timestamp } from './timestamp.tsx'
import { WithAvatar } from './with-avatar.tsx'

type Props = {
  people: readonly ListedPerson[]
  caption: string
  /** The id of the signed-in organizer. */
  self: string
  zone: string
}

/** The table of members and subscribers. A subscriber without an account links to their entry in the mailing list. */
export function PeopleTable({ people, caption, self, zone }: Props): ReactNode {
  return (
    <Table
      caption={caption}
      showCaption
      middle
      empty={<EmptyState>No one with that name, email address or tag.</EmptyState>}
      columns={[{ label: 'Name' }, { label: 'Email' }, { label: 'Role' }, { label: 'Since' }]}
      rows={people.map((person) => ({
        key: person.id,
        cells: [
          <WithAvatar key="name" name={person.name}>
            <TextLink
              className="title-link"
              href={
                person.role === 'subscriber'
                  ? paths.organizeSubscribers({ q: person.email })
                  : paths.organizePerson(person.id)
              }
            >
              <bdi>{person.name || 'No name yet'}</bdi>
            </TextLink>
            {person.id === self ? <span className="font-normal text-muted"> (you)</span> : null}
            {person.nameHidden ? (
              <span className="block font-normal text-fine text-muted">Hidden from others</span>
            ) : null}
            {person.tags.length > 0 ? (
              <span className="block font-normal text-fine text-muted">{person.tags.join(', ')}</span>
            ) : null}
          </WithAvatar>,
          <span key="email" className="inline-block wrap-anywhere md:min-w-[12rem]">
            {person.email}
          </span>,
          person.role === 'organizer' ? (
            <Badge key="role">Organizer</Badge>
          ) : (
            <span key="role" className="text-muted">
              {person.role === 'subscriber' ? 'Subscriber' : person.subscribed ? 'Member, subscriber' : 'Member'}
            </span>
          ),
          <Timestamp key="since" at={person.createdAt} zone={zone} hours={false} />,
        ],
      }))}
    />
  )
}
