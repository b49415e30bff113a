import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { forecastSentencesOf, type SendingForecast } from '#domains/mail/rules-daily-limit'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Says how many days emails to the list will take, if they have to wait. Its link opens a new tab, which keeps an unfinished import. */
export function SendingForecastNotice({ forecast }: { forecast: SendingForecast | null }): ReactNode {
  if (!forecast) return null

  const [title, ...details] = forecastSentencesOf(forecast)
  return (
    <Notice tone={forecast.rsvpsCloseSooner ? 'warning' : 'info'} title={title} silent>
      <p>
        {details.join(' ')}{' '}
        <a href={paths.organizeMailLimit()} target="_blank" rel="noopener">
          {t('Change the limit')}
        </a>
      </p>
    </Notice>
  )
}
