import type { ReactNode } from 'react'
import type { AddToCalendarLinks } from '#lib/events/queries-calendar'
import { t } from '#lib/translation/t'

export function AddToCalendar({ links }: { links: AddToCalendarLinks }): ReactNode {
  return (
    <>
      Add to <ExternalLink to={links.google}>{t('Google Calendar')}</ExternalLink>,{' '}
      <ExternalLink to={links.outlook}>{t('Outlook.com')}</ExternalLink>,{' '}
      <ExternalLink to={links.microsoft365}>{t('Microsoft 365')}</ExternalLink>, or{' '}
      <ExternalLink to={links.file}>another calendar</ExternalLink>
    </>
  )
}

/** A plain `<a>`, since the links lead to other sites or to a file. */
function ExternalLink({ to, children }: { to: string; children: string }): ReactNode {
  return (
    <a href={to} className="text-link">
      {children}
    </a>
  )
}
