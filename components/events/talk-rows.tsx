import type { DetailRow } from '#components/ui/labeled-details-list.tsx'
import { t, tIn } from '#lib/translation/t'

/** The row with an event's talks, for a list of details. Empty if there are none. */
export function talkRowsOf(talks: readonly string[]): DetailRow[] {
  if (talks.length === 0) return []

  const label = talks.length === 1 ? tIn('presentation', 'Talk') : t('Talks')
  const value = talks.map((talk) => (
    <span key={talk} dir="auto" className="block wrap-anywhere">
      {talk}
    </span>
  ))

  return [{ label, value }]
}
