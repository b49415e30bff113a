import type { SeriesPlan } from './view.ts'

// Apart from view.ts, which imports Zod, because the browser loads this file.

/** A fingerprint of a preview, to detect whether it has changed since the organizer saw it. */
export function previewFingerprintOf({ dates, changed, removed, kept, confirmation }: SeriesPlan): string {
  return [
    ...dates.map(({ startsAt, endsAt }) => `${startsAt}/${endsAt}`),
    changed,
    removed,
    kept,
    JSON.stringify(confirmation),
  ].join(' ')
}
