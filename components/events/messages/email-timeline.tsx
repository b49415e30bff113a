import { Check, type IconNode, Minus } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatShortDay, formatTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

/** One email of an event. */
export type EmailLine = {
  key: string
  /** Its place in the list. Null puts it at the end. */
  at: Date | null
  /** Words to show in place of `at`. */
  when?: string
  /** `due` is for an email that waits for an organizer. */
  state: 'coming' | 'due' | 'sent' | 'not-sent'
  icon: IconNode
  title: ReactNode
  text: ReactNode
  control?: ReactNode
}

const pastIcons: Partial<Record<EmailLine['state'], IconNode>> = { sent: Check, 'not-sent': Minus }

const orderOf = ({ at }: EmailLine) => at?.getTime() ?? Number.MAX_SAFE_INTEGER

/** An event's emails, in the order in which they go out. */
export function EmailTimeline({ lines, timeZone }: { lines: readonly EmailLine[]; timeZone: string }): ReactNode {
  return (
    <ol aria-label={t('What guests get')} className="email-timeline">
      {lines
        .toSorted((one, other) => orderOf(one) - orderOf(other))
        .map((line) => (
          <li key={line.key} data-state={line.state}>
            <span className="email-icon">
              <Icon of={pastIcons[line.state] ?? line.icon} />
            </span>
            <div className="email-words">
              <h3>{line.title}</h3> <p>{line.text}</p>
            </div>
            <p className="email-when">{line.when ?? timeOf(line, timeZone)}</p>
            {line.control}
          </li>
        ))}
    </ol>
  )
}

/** The event's header names the zone. The hour matters only until an email is past. */
function timeOf({ at, state }: EmailLine, timeZone: string): ReactNode {
  if (!at) return null

  const day = formatShortDay(at, timeZone, new Date())
  if (state !== 'coming') return day

  return <TimeText write={(hourCycle) => `${day}, ${formatTime(at, timeZone, hourCycle)}`} />
}
