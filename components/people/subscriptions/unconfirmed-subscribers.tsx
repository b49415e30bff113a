import type { ReactNode } from 'react'
import type { UnconfirmedImports } from '#lib/people/subscriptions/view'
import { t } from '#lib/translation/t'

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
          <summary>{t('Asked, but not confirmed yet: {count, number}', { count: asked.count })}</summary>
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
          {t(
            '{count, plural, one {# person has signed up, but not confirmed yet.} other {# people have signed up, but not confirmed yet.}}',
            { count: fromForms },
          )}{' '}
          {t('Requests expire after 7 days.')}
        </p>
      ) : null}
    </>
  )
}
