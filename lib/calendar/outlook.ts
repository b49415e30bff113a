import { withSeatWarning } from '#lib/auth/seat-warning'
import type { CalendarEvent } from './ics.ts'

/** A link in two versions: for personal accounts (Outlook.com), and for work or school accounts (Microsoft 365). */
export type OutlookLinks = { outlook: string; microsoft365: string }

export function outlookLinks(page: string, query: Record<string, string>): OutlookLinks {
  // Outlook doesn't decode "+" as a space, so use "%20". A real plus sign is already encoded as "%2B".
  const path = `/calendar/0/${page}?${new URLSearchParams(query).toString().replaceAll('+', '%20')}`
  return { outlook: `https://outlook.live.com${path}`, microsoft365: `https://outlook.office.com${path}` }
}

/** Links that add an event to Outlook. Times end in "Z" (UTC), or Outlook would read them in the user's time zone. */
export function outlookEventLinks(
  event: Pick<CalendarEvent, 'title' | 'location' | 'description' | 'startsAt' | 'endsAt'>,
): OutlookLinks {
  const { title, location, description, startsAt, endsAt } = event
  const at = (time: Date) => time.toISOString().replace(/\.\d{3}/, '')
  return outlookLinks('deeplink/compose', {
    path: '/calendar/action/compose',
    rru: 'addevent',
    subject: title,
    startdt: at(startsAt),
    enddt: at(endsAt),
    ...(location && { location }),
    body: withSeatWarning(description, location),
  })
}
