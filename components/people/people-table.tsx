import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { WithAvatar } from '#components/organize/with-avatar.tsx'
import { SubscriptionOrigin } from '#components/people/subscriptions/subscription-details.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { type ListedPerson, type PeopleFilter, type PeopleQuery, showsSubscriptions } from '#domains/people/manage/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { formatNumber, withLabel } from '#lib/text/wording'
import { formatTimestamp } from '#lib/time/date-format'
import { t, tIn } from '#lib/translation/t'

type Props = {
  people: readonly ListedPerson[]
  caption: string
  listQuery: PeopleQuery
  /** The id of the signed-in organizer. */
  self: string
  zone: string
}

const emptyTexts = perLanguage(
  (): Record<PeopleFilter, string> => ({
    everybody: t('No one is here yet.'),
    organizers: t('No organizers yet.'),
    subscribers: t('No subscribers yet. Import your list, or share your site, so that people can subscribe.'),
    unsubscribed: t('No one has unsubscribed.'),
    removed: t('No one is blocked.'),
  }),
)

/** The table of members and subscribers. Each name links to that person's page. */
export function PeopleTable({ people, caption, listQuery, self, zone }: Props): ReactNode {
  const { search, show } = listQuery
  const subscriptions = showsSubscriptions(show)
  return (
    <Table
      caption={caption}
      middle
      empty={
        <p className="text-muted">{search ? t('No one with that name, email address or tag.') : emptyTexts()[show]}</p>
      }
      columns={[
        { label: t('Name') },
        { label: t('Email') },
        { label: subscriptions ? tIn('on which page', 'Signed up on') : t('Role') },
        show === 'unsubscribed' ? { label: t('Ended') } : { label: t('Came'), end: true },
      ]}
      rows={people.map((person) => ({
        key: person.id,
        cells: [
          <WithAvatar key="name" name={person.name}>
            <TextLink className="title-link" href={paths.organizePerson(person.id)}>
              <bdi>{person.name || t('No name yet')}</bdi>
            </TextLink>
            {person.id === self ? <span className="font-normal text-muted"> {t('(you)')}</span> : null}
            {person.nameHidden ? <CellNote>{t('Hidden from others')}</CellNote> : null}
            {person.tags.length > 0 ? <CellNote>{person.tags.join(', ')}</CellNote> : null}
          </WithAvatar>,
          <span key="email" className="wrap-anywhere sm:inline-block md:min-w-[12rem]">
            {person.email}
            {person.undeliverable ? <CellNote>{t('Email bounced')}</CellNote> : null}
          </span>,
          subscriptions ? (
            <OnPhone key="origin" words={null}>
              <SubscriptionOrigin source={person.source} importedFrom={person.importedFrom} />
            </OnPhone>
          ) : (
            <Role key="role" person={person} />
          ),
          show === 'unsubscribed' ? (
            <OnPhone key="ended" words={withLabel(t('Ended'), formatTimestamp(person.since, zone, null))}>
              <Timestamp at={person.since} zone={zone} hours={false} />
            </OnPhone>
          ) : (
            <Came key="came" count={person.came} />
          ),
        ],
      }))}
    />
  )
}

function Role({ person: { role, subscribed, blocked } }: { person: ListedPerson }): ReactNode {
  if (blocked) return <Badge tone="no">{t('Blocked')}</Badge>
  if (role === 'organizer') return <Badge>{t('Organizer')}</Badge>
  if (role === 'subscriber' && !subscribed) return <span className="text-muted">{t('Former subscriber')}</span>

  const member = subscribed ? t('Member, subscriber') : t('Member')
  return (
    <OnPhone words={null}>
      <span className="text-muted">{role === 'member' ? member : t('Subscriber')}</span>
    </OnPhone>
  )
}

function Came({ count }: { count: number }): ReactNode {
  return (
    <OnPhone words={count > 0 ? t('{count, plural, one {Came once} other {Came # times}}', { count }) : null}>
      <span className={count > 0 ? undefined : 'text-muted'}>{formatNumber(count)}</span>
    </OnPhone>
  )
}
