import type { ReactNode } from 'react'
import type { AddToCalendarLinks } from '#domains/events/calendar/queries'
import { t } from '#lib/translation/t'

type Props = { links: AddToCalendarLinks; isOutsider: boolean }

/**
 * The calendar file, with the links to calendars on the web folded below it. Emails link to its id. An outsider can't
 * download the file, but has it in their email.
 */
export function AddToCalendar({ links, isOutsider }: Props): ReactNode {
  const webCalendars = [
    { label: t('Add to Google Calendar'), href: links.google },
    { label: t('Add to Outlook.com'), href: links.outlook },
    { label: t('Add to Microsoft 365'), href: links.microsoft365 },
  ]

  return (
    <div id="calendar">
      {isOutsider ? null : (
        <a href={links.file} className="text-link">
          {t('Add to calendar')}
        </a>
      )}
      <details className="fold" open={isOutsider}>
        <summary>{t('Google or Outlook')}</summary>
        <ul className="grid gap-2">
          {webCalendars.map(({ label, href }) => (
            <li key={label}>
              <a href={href} className="text-link">
                {label}
              </a>
            </li>
          ))}
        </ul>
      </details>
    </div>
  )
}
