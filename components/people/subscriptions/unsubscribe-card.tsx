import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { RegularState } from '#domains/events/rsvp/unsubscribe-regular'
import type { UnsubscribeLink } from '#domains/people/subscriptions/queries'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { t } from '#lib/translation/t'

type UnsubscribeCardProps = {
  token: string
  link: UnsubscribeLink
  regular: RegularState
  failure: Failure | undefined
}

/** The Unsubscribe button, or afterward a confirmation with Undo. Plain forms, which work without JavaScript. */
export function UnsubscribeCard({ token, link, regular, failure }: UnsubscribeCardProps): ReactNode {
  return (
    <Card tone="act" as="section" className="grid gap-5">
      <FormErrors failure={failure} />
      {link.state === 'subscribed' ? (
        <SubscriptionActionForm token={token} action="unsubscribe" label={t('Unsubscribe')}>
          <p>
            {tRich('We email {email} invitations and news. Want us to stop?', {
              email: <strong className="wrap-anywhere">{link.email}</strong>,
            })}
          </p>
          {regular === 'regular' ? (
            <p>{t('We’ll also stop saving you a seat every time. A seat that we’ve emailed you about stays.')}</p>
          ) : null}
        </SubscriptionActionForm>
      ) : (
        <>
          <Notice tone="success" title={t('You’re unsubscribed.')}>
            {t('We won’t email you about new events. Emails about your own RSVPs still reach you.')}
          </Notice>
          {regular === 'ended' ? (
            <p>{t('We’ve also stopped saving you a seat every time. A seat that we’ve emailed you about stays.')}</p>
          ) : null}
          {regular === 'regular' ? (
            <SubscriptionActionForm token={token} action="unsubscribe" label={t('Stop saving seats')}>
              <p>{t('We still save you a seat every time.')}</p>
            </SubscriptionActionForm>
          ) : null}
          {link.state === 'ended' && link.undo ? (
            <SubscriptionActionForm token={token} action="undo" label={t('Undo')}>
              {regular === 'ended' ? (
                <p>{t('Undo saves your seats again, or puts you on the waitlist where a date is full by now.')}</p>
              ) : null}
            </SubscriptionActionForm>
          ) : (
            <ButtonLink href={paths.subscribe()} variant="secondary" wide>
              {t('Sign up again')}
            </ButtonLink>
          )}
        </>
      )}
    </Card>
  )
}

type SubscriptionActionFormProps = {
  token: string
  action: 'unsubscribe' | 'undo'
  label: string
  children?: ReactNode
}

function SubscriptionActionForm({ token, action, label, children }: SubscriptionActionFormProps): ReactNode {
  return (
    <form method="post" action={paths.api.subscription(token)} className="grid gap-5">
      <input type="hidden" name="action" value={action} />
      {children}
      <SubmitButton wide variant={action === 'undo' ? 'secondary' : 'primary'}>
        {label}
      </SubmitButton>
    </form>
  )
}
