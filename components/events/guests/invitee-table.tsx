import type { ReactNode } from 'react'
import { WithAvatar } from '#components/organize/with-avatar.tsx'
import { OnPhone, Table } from '#components/ui/table.tsx'
import type { InvitationAnswer, InviteesPage } from '#domains/events/invitations/queries'
import { t } from '#lib/translation/t'

export const answerLabel = (answer: InvitationAnswer): string =>
  answer === 'declined' ? t('Can’t make it') : t('No answer')

type Props = { answer: InvitationAnswer; invitees: InviteesPage; search: string }

/** The guest list under a filter for those who can't make it, or who haven't answered their invitation. */
export function InviteeTable({ answer, invitees: { people, found: count }, search }: Props): ReactNode {
  return (
    <Table
      caption={
        search
          ? t('{count, plural, one {# person} other {# people}} with “{search}”', { count, search })
          : t('{count, plural, one {# person} other {# people}}', { count })
      }
      hideHeads
      middle
      empty={<p className="text-muted">{search ? t('No guest found. Try a part of the name.') : t('No one here.')}</p>}
      columns={[{ label: t('Name') }, { label: t('Email') }, { label: t('Status') }]}
      rows={people.map(({ name, email, hasRsvp }) => ({
        key: email,
        cells: [
          <WithAvatar key="name" name={name ?? ''}>
            <bdi>{name ?? t('No name yet')}</bdi>
          </WithAvatar>,
          <span key="email" className="text-muted wrap-anywhere">
            {email}
          </span>,
          <OnPhone key="status" words={hasRsvp ? t('Canceled') : null}>
            <span className="text-muted">{hasRsvp ? t('Canceled') : answerLabel(answer)}</span>
          </OnPhone>,
        ],
      }))}
    />
  )
}
