import type { ReactNode } from 'react'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'

type Props = { withRsvp: number; total: number | null; past: boolean }

/** Puts the event's total beside the list's own number, which leaves out everyone without an RSVP. */
export function AttendanceLine({ withRsvp, total, past }: Props): ReactNode {
  if (total === null) return null

  const counts = t('{count} with an RSVP, {total} in all', { count: withRsvp, total })
  return <p className="mt-6 font-semibold">{withLabel(past ? t('Came') : t('Here'), counts)}</p>
}
