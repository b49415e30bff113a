import { fail, ok, type Result } from '../../result.ts'
import type { Outcome } from '../model.ts'
import type { ImportOptions } from '../schema.ts'
import type { ReportRow } from '../view.ts'
import type { Status } from './rules-columns.ts'

/** Someone in a file, and what becomes of them. */
export type Entry = ReportRow & { status: Status }

const verdicts = {
  blocked: ['excluded', 'Blocked'],
  bounced: ['excluded', 'Email bounced'],
  unsubscribed: ['excluded', 'Unsubscribed'],
  cancelled: ['excluded', 'Their RSVP here was canceled or declined'],
  subscribed: ['known', 'Already subscribed'],
  guest: ['known', 'Already on the guest list'],
  asked: ['known', 'Already asked to confirm'],
} as const satisfies Record<string, [Outcome, string]>

/** Why the site does not import an address. */
export type Standing = keyof typeof verdicts

/** Who is imported: subscribers, people to invite to an event, or its guests. */
export type Target = 'subscribers' | 'invited' | 'guests' | 'past-guests'

/** Refuses an import that does not say where the people are from, and whether they agreed. */
export function judgeConsent({ consent, source, message }: ImportOptions): Result<null> {
  const fields = {
    ...(!consent && { consent: ['Say whether these people agreed, or ask them first.'] }),
    ...(!source && { source: ['Say where this list is from.'] }),
    ...(consent === 'ask' && !message && { message: ['Write a message for them.'] }),
  }
  const [first] = Object.values(fields).flat()
  return first ? fail('invalid', 'consent-needed', first, { fields }) : ok(null)
}

/** What becomes of someone, by what the site and the file say about them. */
export function judgeEntry(entry: Entry, standing: Standing | undefined, target: Target): Entry {
  const as = (outcome: Outcome, note: string) => ({ ...entry, outcome, note })
  const { outcome, status } = entry
  if (outcome !== 'new') return entry
  if (standing) return as(verdicts[standing][0], verdicts[standing][1])
  if (status === 'unsubscribed') return as('excluded', 'Unsubscribed, bounced or blocked in this list')
  if (target === 'subscribers' || (target === 'invited' && status !== 'not-going')) return entry
  if (status === 'unknown')
    return as('unusable', 'We don’t know this status. Change it to “going”, or choose no status column.')
  const isAbsent = target === 'past-guests' ? status !== 'going' : status === 'not-going' || status === 'invited'
  return isAbsent ? as('excluded', 'Not going in this list') : entry
}

/** Gives the free seats to new guests, and returns the entries in that order: people on the file's waitlist come last. */
export function seatEntries(entries: readonly Entry[], free: number): Entry[] {
  const waits = ({ outcome, status }: Entry) => Number(outcome === 'new' && status === 'waitlisted')
  let taken = 0
  return entries
    .toSorted((a, b) => waits(a) - waits(b))
    .map((entry) => {
      if (entry.outcome !== 'new') return entry
      if (entry.status === 'to-approve') return { ...entry, note: 'To approve' }
      return taken++ < free
        ? { ...entry, status: 'going', note: 'Going' }
        : { ...entry, status: 'waitlisted', note: 'Waitlist' }
    })
}
