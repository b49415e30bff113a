import type { ReactNode } from 'react'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'

type Props = { total: number | null; past: boolean }

/** The event's total, as on the check-in page. Unlike the list's number, it has those who are only on the board. */
export function AttendanceLine({ total, past }: Props): ReactNode {
  if (total === null) return null

  const counts = t('{count} in all, with or without an RSVP', { count: total })
  return <p className="mt-6 font-semibold">{withLabel(past ? t('Came') : t('Here'), counts)}</p>
}
