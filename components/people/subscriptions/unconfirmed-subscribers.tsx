import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { UnconfirmedImports } from '#domains/people/subscriptions/view'
import { t } from '#lib/translation/t'

/**
 * Shows who has yet to confirm a subscription. People whom an organizer asked are listed by email address. People who
 * used a subscribe form are only counted.
 */
export function UnconfirmedSubscribers({
  asked,
  fromForms,
  withdraw,
}: {
  asked: UnconfirmedImports
  fromForms: number
  /** For a site for members only, where being asked lets an address sign in. */
  withdraw: FormAction | null
}): ReactNode {
  return (
    <>
      {asked.count > 0 ? (
        <details className="fold mb-6">
          <summary>{t('Asked, but not confirmed yet: {count, number}', { count: asked.count })}</summary>
          {withdraw ? (
            <RemovableAddresses emails={asked.emails} withdraw={withdraw} />
          ) : (
            <ul className="text-fine wrap-anywhere md:columns-3">
              {asked.emails.map((email) => (
                <li key={email}>{email}</li>
              ))}
            </ul>
          )}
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

function RemovableAddresses({ emails, withdraw }: { emails: string[]; withdraw: FormAction }): ReactNode {
  return (
    <SingleButtonForm action={withdraw} fields={{}}>
      <p className="text-fine text-muted">{t('They can already sign in.')}</p>
      <ul className="max-w-[28rem] text-fine">
        {emails.map((email) => (
          <li key={email} className="flex items-center justify-between gap-3 wrap-anywhere">
            {email}
            <SubmitButton
              name="email"
              value={email}
              variant="secondary"
              size="small"
              className="shrink-0"
              aria-label={t('Remove {name}', { name: email })}
            >
              {t('Remove')}
            </SubmitButton>
          </li>
        ))}
      </ul>
    </SingleButtonForm>
  )
}
