import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { forecastSentencesOf, type SendingForecast } from '#domains/mail/rules-daily-limit'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Says how many days emails to the list will take. Shows nothing if none has to wait. */
export function SendingForecastNotice({ forecast }: { forecast: SendingForecast | null }): ReactNode {
  if (!forecast) return null

  const [title, ...details] = forecastSentencesOf(forecast)
  return (
    <Notice tone={forecast.rsvpsCloseSooner ? 'warning' : 'info'} title={title} silent>
      <p>
        {details.join(' ')} <TextLink href={paths.organizeMailLimit()}>{t('Change the limit')}</TextLink>
      </p>
    </Notice>
  )
}
