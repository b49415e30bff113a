import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import { ForgetBrowserForm } from '#components/ui/forget-browser-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TimeText } from '#components/ui/time-text.tsx'
import type { SessionView } from '#domains/people/account/view'
import { formatMonthAndDay, formatTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

type Action = (form: FormData) => Promise<void>

type Props = {
  sessions: readonly SessionView[]
  zone: string
  end: Action
  endOthers: Action
  endAll: () => Promise<void>
}

export function SignedInDevices({ sessions, zone, end, endOthers, endAll }: Props): ReactNode {
  const at = (date: Date) => (
    <TimeText write={(hourCycle) => `${formatMonthAndDay(date, zone)}, ${formatTime(date, zone, hourCycle)}`} />
  )
  return (
    <>
      <ul className="border-line border-t">
        {sessions.map(({ id, device, createdAt, seenAt, current }) => (
          <li key={id} className="flex items-center justify-between gap-6 border-line border-b py-4">
            <span className="min-w-0">
              <span className="font-semibold">{device}</span>
              <span className="fact block text-muted">
                {tRich('Signed in {signedInAt}. Last used around {usedAt}.', {
                  signedInAt: at(createdAt),
                  usedAt: at(seenAt),
                })}
              </span>
            </span>
            {current ? (
              <Badge tone="yes">{t('This device')}</Badge>
            ) : (
              <form action={end}>
                <input type="hidden" name="sessionId" value={id} />
                <SubmitButton variant="secondary" size="small">
                  {tRich('Sign out<hidden> of {device}</hidden>', { hidden: <span className="sr-only" />, device })}
                </SubmitButton>
              </form>
            )}
          </li>
        ))}
      </ul>
      <div className="mt-5 flex flex-wrap gap-3">
        {sessions.length > 1 ? (
          <form action={endOthers}>
            <SubmitButton variant="secondary">{t('Sign out of other devices')}</SubmitButton>
          </form>
        ) : null}
        <ForgetBrowserForm action={endAll}>
          <ConfirmButton
            variant="secondary"
            question={t('Sign out of all devices?')}
            text={t('That includes this one. You can sign in again anytime.')}
            yes={t('Sign out')}
          >
            {t('Sign out of all devices')}
          </ConfirmButton>
        </ForgetBrowserForm>
      </div>
    </>
  )
}
