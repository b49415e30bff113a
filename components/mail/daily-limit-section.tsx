import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import type { DailyLimit } from '#domains/mail/daily-limit'
import { waitingForLimitText } from '#domains/mail/rules-daily-limit'
import { t } from '#lib/translation/t'
import { EmailsPerDayForm } from './emails-per-day-form.tsx'

export function DailyLimitSection({ limit, action }: { limit: DailyLimit; action: FormAction }): ReactNode {
  const { answer, sent, held } = limit
  const sentences = [
    t('We sent {count, plural, one {# email} other {# emails}} in the last 24 hours.', { count: sent }),
    held > 0 && waitingForLimitText(held),
    answer === 'no-limit' && t('You chose no limit.'),
  ]

  return (
    <Section id="limit" title={t('Your mail plan')}>
      <p className="mb-4">{sentences.filter(Boolean).join(' ')}</p>
      <EmailsPerDayForm key={answer} saved={typeof answer === 'number' ? answer : null} action={action} />
    </Section>
  )
}
