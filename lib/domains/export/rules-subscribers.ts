import { type Subscriber, subscriptionOriginLabel } from '#domains/people/subscriptions/view'
import { spreadsheetTime, toSpreadsheetSafeCsv } from './rules-csv.ts'

// Not translated in this file: CSV columns.

const columns = [
  ...['email', 'state', 'asked at (UTC)', 'through'],
  ...['confirmed at (UTC)', 'confirmed from', 'ended at (UTC)', 'name', 'imported from'],
]

function stateOf({ endedAt, undeliverable, pausedByBlock }: Subscriber): string {
  if (endedAt === null) return 'subscribed'
  if (pausedByBlock) return 'blocked'

  return undeliverable ? 'undeliverable' : 'unsubscribed'
}

/** Subscribers as CSV: one row each, with the proof of their consent. */
export function subscribersCsv(subscribers: readonly Subscriber[]): string {
  const rows = subscribers.map((one) => ({
    email: one.email,
    state: stateOf(one),
    'asked at (UTC)': spreadsheetTime(one.askedAt),
    through: subscriptionOriginLabel(one.source),
    'confirmed at (UTC)': spreadsheetTime(one.confirmedAt),
    'confirmed from': one.confirmedFrom,
    'ended at (UTC)': one.endedAt && spreadsheetTime(one.endedAt),
    name: one.name,
    'imported from': one.importedFrom,
  }))
  return toSpreadsheetSafeCsv(rows, columns)
}
