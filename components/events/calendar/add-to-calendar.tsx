import type { ReactNode } from 'react'
import type { AddToCalendarLinks } from '#lib/events/calendar/queries'

/** Links that add an event to the guest's own calendar. */
export function AddToCalendar({ links }: { links: AddToCalendarLinks }): ReactNode {
  return (
    <>
      Add to <Out to={links.google}>Google Calendar</Out>, <Out to={links.outlook}>Outlook.com</Out>,{' '}
      <Out to={links.microsoft365}>Microsoft 365</Out>, or <Out to={links.file}>another calendar</Out>
    </>
  )
}

/** A plain `<a>`, since the links lead to other sites or to a file. */
function Out({ to, children }: { to: string; children: string }): ReactNode {
  return (
    <a href={to} className="text-link">
      {children}
    </a>
  )
}
