import { type OutlookLinks, outlookLinks } from './outlook.ts'

export type CalendarLinks = OutlookLinks & {
  /** The feed's URL, for copying. */
  address: string
  /** A `webcal:` link, which opens the device's calendar app. */
  program: string
  google: string
}

export function calendarSubscribeLinks(address: string, name: string): CalendarLinks {
  const program = address.replace(/^https?:/, 'webcal:')
  return {
    address,
    program,
    google: `https://calendar.google.com/calendar/render?${new URLSearchParams({ cid: program })}`,
    ...outlookLinks('addfromweb', { url: address, name }),
  }
}
