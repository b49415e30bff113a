const dayMinutes = 24 * 60

const minutesOf = (time: string): number => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5))

/** The minutes between two times such as "18:00". Null if they aren't a length that End should keep when Start moves. */
export function lengthToKeepOf(startTime: string, endTime: string): number | null {
  if (!startTime || !endTime || startTime === endTime) return null

  const minutes = minutesOf(endTime) - minutesOf(startTime)
  if (minutes > 0) return minutes

  // Over 12 hours into the next day: most likely someone typed an earlier End first, and now corrects Start.
  const overnight = minutes + dayMinutes
  return overnight > dayMinutes / 2 ? null : overnight
}

/** The time of day some minutes later, which may be on the next day. */
export function timeAfter(time: string, minutes: number): string {
  const later = (minutesOf(time) + minutes) % dayMinutes
  return [Math.floor(later / 60), later % 60].map((part) => String(part).padStart(2, '0')).join(':')
}
