import { type OutlookLinks, outlookLinks } from './outlook.ts'

/** The ways to subscribe to a calendar. */
export type CalendarLinks = OutlookLinks & {
  /** The feed's URL, for copying. */
  address: string
  /** A `webcal:` link, which opens the device's calendar app. */
  program: string
  google: string
}

/** Links that subscribe to the calendar feed at this URL. */
export function calendarSubscribeLinks(address: string, name: string): CalendarLinks {
  const program = address.replace(/^https?:/, 'webcal:')
  return {
    address,
    program,
    google: `https://calendar.google.com/calendar/render?${new URLSearchParams({ cid: program })}`,
    ...outlookLinks('addfromweb', { url: address, name }),
  }
}
