import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { EventRole } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type StillComingPromptProps = {
  token: string
  roles: readonly EventRole[]
  /** Whether anyone is on the waitlist. If so, canceling asks for confirmation, as the seat goes to someone else. */
  othersWait: boolean
}

/**
 * Asks "Still coming?" the day before the event. Guests answer with a button here rather than a link in the email,
 * because mail programs may open links without a click.
 */
export function StillComingPrompt({ token, roles, othersWait }: StillComingPromptProps): ReactNode {
  return (
    <div className="grid gap-4">
      <h2 className="text-title">{t('Still coming?')}</h2>
      <p>
        {othersWait
          ? t('If you can’t make it, release your seat, so someone else can have it.')
          : t('If you can’t make it, release your seat, so we know who to expect.')}
        {roles.length > 0 ? ` ${t('You’d also give up {roles}.', { roles: rolesPhrase(roles) })}` : null}
      </p>
      <div className="grid gap-3 sm:grid-cols-2">
        <StillComingAnswerForm token={token} action="keep">
          <SubmitButton wide>{t('Keep my seat')}</SubmitButton>
        </StillComingAnswerForm>
        <StillComingAnswerForm token={token} action="cancel">
          {othersWait ? (
            <ConfirmButton
              wide
              variant="secondary"
              question={t('Give up your seat?')}
              text={t('People are on the waitlist, so you may not get it back.')}
              yes={t('Give up my seat')}
              no={t('Keep my seat')}
            >
              {t('Release my seat')}
            </ConfirmButton>
          ) : (
            <SubmitButton wide variant="secondary">
              {t('Release my seat')}
            </SubmitButton>
          )}
        </StillComingAnswerForm>
      </div>
    </div>
  )
}

type StillComingAnswerFormProps = { token: string; action: string; children: ReactNode }

function StillComingAnswerForm({ token, action, children }: StillComingAnswerFormProps): ReactNode {
  return (
    <form method="post" action={paths.api.rsvp(token)}>
      <input type="hidden" name="action" value={action} />
      {children}
    </form>
  )
}
