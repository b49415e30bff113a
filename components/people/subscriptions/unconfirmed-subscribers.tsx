import type { ReactNode } from 'react'
import type { UnconfirmedImports } from '#lib/people/subscriptions/view'
import { t } from '#lib/translation/t'
import { formatCount, formatNumber } from '#lib/wording'

/**
 * Shows who has yet to confirm a subscription. People whom an organizer asked are listed by email address. People who
 * used a subscribe form are only counted.
 */
export function UnconfirmedSubscribers({
  asked,
  fromForms,
}: {
  asked: UnconfirmedImports
  fromForms: number
}): ReactNode {
  return (
    <>
      {asked.count > 0 ? (
        <details className="fold mb-6">
          <summary>Asked, but not confirmed yet: {formatNumber(asked.count)}</summary>
          <ul className="text-fine wrap-anywhere md:columns-3">
            {asked.emails.map((email) => (
              <li key={email}>{email}</li>
            ))}
          </ul>
          {asked.count > asked.emails.length ? (
            <p className="mt-2 text-fine text-muted">{t('Search to find the others.')}</p>
          ) : null}
        </details>
      ) : null}
      {fromForms > 0 ? (
        <p className="mb-6 text-fine text-muted">
          {formatCount(fromForms, 'person has', 'people have')} signed up, but not confirmed yet. Requests expire after
          7 days.
        </p>
      ) : null}
    </>
  )
}
