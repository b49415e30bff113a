// Fixed lengths of time. In a zone with daylight saving time, a day of the calendar can be shorter or longer than `dayMs`.

export const minuteMs = 60_000
export const hourMs = 60 * minuteMs
export const dayMs = 24 * hourMs

export const minuteSeconds = 60
export const hourSeconds = 60 * minuteSeconds
export const daySeconds = 24 * hourSeconds

/** The minutes that a topic took, wherever they are shown. 0 stands for less than a minute. */
export function wholeMinutesOf(ms: number): number {
  return Math.round(ms / minuteMs)
}
