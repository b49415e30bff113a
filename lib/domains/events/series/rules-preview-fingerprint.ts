import type { SeriesPlan } from './view.ts'

// Apart from view.ts, which imports Zod, because the browser loads this file.

/** A fingerprint of a preview, to detect whether it has changed since the organizer saw it. */
export function previewFingerprintOf(plan: SeriesPlan): string {
  const { dates, gapDays, newInvitation, changed, removed, kept, confirmation } = plan
  return [
    ...dates.map(({ startsAt, endsAt }) => `${startsAt}/${endsAt}`),
    ...gapDays,
    ...(newInvitation ? [JSON.stringify(newInvitation)] : []),
    changed,
    removed,
    kept,
    JSON.stringify(confirmation),
  ].join(' ')
}
