import { dayMs } from '#lib/time/lengths'

/** How many guests had a seat, and how many of them are known to have come. Plus-ones aren't counted. */
type Turnout = { seated: number; came: number }

/** What is known of one regular at a published date of their series that has begun. */
export type RegularsDate = {
  startsAt: Date
  overAt: Date
  /** Null without a seat. An imported seat has the time of its import, and one from 0.10.0 or earlier that of the upgrade. */
  seatedAt: Date | null
  came: boolean
  saidStillComing: boolean
  rated: boolean
  hadRole: boolean
  wasOrganizer: boolean
  /** Whether anyone waited for their kind of seat: in person or online, where those are separate. */
  othersWaited: boolean
  /** Whether the records show who was absent. In a room, only check-in does. */
  showsAbsence: boolean
  turnout: Turnout
  /** Only the guests with their kind of seat, since those on the call say nothing about the room. */
  turnoutOfPool: Turnout
}

/**
 * Whether a regular left their seat empty twice in a row while people waited. A date without a seat is skipped. Any doubt
 * about a date with one starts the count again.
 * @param dates - newest first
 */
export function hasRegularLeft(dates: readonly RegularsDate[], regularSince: Date, now: Date): boolean {
  const isDecided = (date: RegularsDate) => date.seatedAt !== null && +now - +date.overAt >= dayMs
  const lastTwo = dates.filter((date) => date.startsAt > regularSince && (date.came || isDecided(date))).slice(0, 2)

  return lastTwo.length === 2 && lastTwo.every((date) => isKnownAbsent(date) && date.othersWaited && !isExcused(date))
}

function isKnownAbsent(date: RegularsDate): boolean {
  const aThirdCame = ({ seated, came }: Turnout) => came * 3 >= seated
  return !date.came && date.showsAbsence && aThirdCame(date.turnout) && aThirdCame(date.turnoutOfPool)
}

function isExcused(date: RegularsDate): boolean {
  // That includes every date before an import or the upgrade, whose `seatedAt` lies after its start.
  const wasSeatedLate = date.seatedAt !== null && +date.startsAt - +date.seatedAt <= dayMs
  return wasSeatedLate || date.saidStillComing || date.rated || date.hadRole || date.wasOrganizer
}
