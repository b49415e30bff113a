import type { ReactNode } from 'react'
import type { InviteeGroup } from '#lib/events/invitations/queries'
import { t } from '#lib/translation/t'
import { formatNumber } from '#lib/wording'

/** Who can't make it, and who hasn't answered their invitation, in one fold each. */
export function InviteeGroups({ groups }: { groups: readonly InviteeGroup[] }): ReactNode {
  if (groups.length === 0) return null

  return (
    <div className="mt-12">
      {groups.map(({ answer, count, people }) => (
        <details key={answer} className="fold">
          <summary>
            {answer === 'declined' ? t('Can’t make it') : t('No answer')} ({formatNumber(count)})
          </summary>
          <ul className="mb-4 grid gap-1 wrap-anywhere">
            {people.map(({ name, email }) => (
              <li key={email}>
                <bdi>{name}</bdi> <span className="text-muted">{email}</span>
              </li>
            ))}
            {count > people.length ? <li>{t('and {count} more', { count: count - people.length })}</li> : null}
          </ul>
        </details>
      ))}
    </div>
  )
}
