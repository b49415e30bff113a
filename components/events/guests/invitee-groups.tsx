import type { ReactNode } from 'react'
import type { InviteeGroup } from '#lib/events/invitations/queries'
import { t } from '#lib/translation/t'
import { formatNumber } from '#lib/wording'

type Props = {
  groups: readonly InviteeGroup[]
  /** How many of those who can't make it canceled an RSVP. The guest list names them already. */
  canceled: number
}

/** Who can't make it, and who hasn't answered their invitation, in one fold each. */
export function InviteeGroups({ groups, canceled }: Props): ReactNode {
  if (groups.length === 0) return null

  return (
    <div className="mt-12">
      {groups.map((group) => (
        <InviteeFold key={group.answer} group={group} canceled={group.answer === 'declined' ? canceled : 0} />
      ))}
    </div>
  )
}

function InviteeFold({
  group: { answer, count, people },
  canceled,
}: {
  group: InviteeGroup
  canceled: number
}): ReactNode {
  const named = people.filter(({ hasRsvp }) => !hasRsvp)
  if (named.length === 0) return null

  const more = count - canceled - named.length
  return (
    <details className="fold">
      <summary>
        {answer === 'declined' ? t('Can’t make it') : t('No answer')} ({formatNumber(count)})
      </summary>
      <ul className="mb-4 grid gap-1 wrap-anywhere">
        {named.map(({ name, email }) => (
          <li key={email}>
            <bdi>{name}</bdi> <span className="text-muted">{email}</span>
          </li>
        ))}
        {more > 0 ? <li>{t('and {count} more', { count: more })}</li> : null}
        {canceled > 0 ? (
          <li className="text-muted">
            {t('{count, plural, one {# RSVP} other {# RSVPs}} canceled', { count: canceled })}
          </li>
        ) : null}
      </ul>
    </details>
  )
}
