import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { Subscriber } from '#domains/people/subscriptions/view'
import { t } from '#lib/translation/t'

type Props = {
  action: FormAction
  /** The id of their account, or else of their subscription. */
  personId: string
  email: string
  removed: boolean
  /** Whether the person is the signed-in organizer, who cannot block themselves. */
  self: boolean
  /** The number of upcoming events that the person has RSVP’d to. */
  ahead: number
  subscriber: Subscriber | null
}

export function BlockPersonForm({ action, personId, email, removed, self, ahead, subscriber }: Props): ReactNode {
  if (self) return <p className="text-muted">{t('That’s you. You can’t block yourself, so ask another organizer.')}</p>
  return (
    <SingleButtonForm
      action={action}
      fields={{ personId, to: removed ? 'back' : 'removed' }}
      className="grid max-w-[34rem] justify-items-start gap-4"
    >
      {removed ? (
        <>
          <p>{t('They can sign in and join again as a member. Seats that went to others stay with them.')}</p>
          {subscriber?.pausedByBlock ? (
            <p>{t('Their subscription resumes, so they get your invitations again.')}</p>
          ) : null}
          <SubmitButton variant="secondary">{t('Unblock this person')}</SubmitButton>
        </>
      ) : (
        <>
          <p>{t('A block keeps them from signing in.')}</p>
          <ConfirmButton
            variant="secondary"
            question={t('Block {email}?', { email })}
            text={blockingText(ahead, subscriber?.endedAt === null)}
            yes={t('Block')}
          >
            {t('Block this person')}
          </ConfirmButton>
        </>
      )}
    </SingleButtonForm>
  )
}

function blockingText(seats: number, isSubscribed: boolean): string {
  return [
    t('They’re signed out everywhere right away, and they can no longer sign in or join.'),
    seats > 0 &&
      t(
        '{count, plural, one {They lose their seat at one upcoming event.} other {They lose their seats at # upcoming events.}}',
        { count: seats },
      ),
    isSubscribed && t('Their subscription pauses until you unblock them.'),
    t('What they wrote stays.'),
  ]
    .filter(Boolean)
    .join(' ')
}
