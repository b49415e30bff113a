import type { ReactNode } from 'react'
import { wholeMinutesOf } from '#lib/date-format'
import { t, tIn } from '#lib/translation/t'

export type TopicTime = { label: string; ms: number; extensions: number; table?: number | null | undefined }

/** One topic's arc, with a notch for each time extension. All values are thousandths of the circle. */
export type RingArc = { from: number; length: number; notches: number[] }

// The gap between two arcs, in thousandths of the circle.
const gap = 6

/** Medium shades, which are visible in both themes. */
const topicColors = ['#4f7fe0', '#c9821a', '#2a9d8a', '#dc6050', '#9670d6', '#6f9a35', '#d0619f', '#7c8aa0']

const topicColor = (at: number) => topicColors[at % topicColors.length]

/** One arc per topic, clockwise from the top. Its length shows the time spent, with a notch for each extension. */
export function ringArcsOf(parts: readonly TopicTime[], wholeMs: number): RingArc[] {
  const spent = parts.reduce((sum, part) => sum + part.ms, 0)
  const whole = Math.max(spent, wholeMs, 1)
  let at = 0
  return parts.map(({ ms, extensions }) => {
    const share = (ms / whole) * 1000
    const from = at
    at += share
    const length = Math.max(share - gap, Math.min(share, 2))
    const notches = Array.from({ length: extensions }, (_, each) => from + (length * (each + 1)) / (extensions + 1))
    return { from: Math.round(from), length: Math.round(length), notches: notches.map(Math.round) }
  })
}

/** A topic's duration, such as "5 min". */
export function topicMinutesText(ms: number): string {
  const minutes = wholeMinutesOf(ms)
  return minutes < 1 ? t('< 1 min') : t('{minutes} min', { minutes })
}

/**
 * The total time spent on topics. Groups at separate tables talk in parallel, so only the longest table total counts.
 */
function elapsedMsOf(parts: readonly Pick<TopicTime, 'ms' | 'table'>[]): number {
  const msAt = (number: number) => parts.reduce((sum, { ms, table }) => ((table ?? 0) === number ? sum + ms : sum), 0)
  return msAt(0) + Math.max(0, ...parts.map(({ table }) => (table ? msAt(table) : 0)))
}

/** The total of the topics' whole minutes, so that a list adds up to it. At least one, unless there are no topics. */
export function elapsedMinutesOf(parts: readonly Pick<TopicTime, 'ms' | 'table'>[]): number {
  if (parts.length === 0) return 0

  const rounded = parts.map(({ ms, table }) => ({ ms: wholeMinutesOf(ms) * 60_000, table }))
  return Math.max(1, wholeMinutesOf(elapsedMsOf(rounded)))
}

export function TopicTimeRing({ parts, wholeMs }: { parts: readonly TopicTime[]; wholeMs: number }): ReactNode {
  const total = elapsedMinutesOf(parts)
  // If groups talk at several tables at once, the topics add up to more than the elapsed time. Scale the duration of
  // the full ring by that ratio, so that all topics fit.
  const parallelism = parts.reduce((sum, { ms }) => sum + ms, 0) / Math.max(elapsedMsOf(parts), 1)
  return (
    <figure className="hour">
      <svg viewBox="0 0 200 200" aria-hidden="true" className="hour-ring">
        <circle cx="100" cy="100" r="80" fill="none" strokeWidth="24" className="stroke-rim-soft" />
        {ringArcsOf(parts, wholeMs * parallelism).map(({ from, length, notches }, at) => (
          <g key={from} fill="none">
            <circle {...arcProps(from, length)} strokeWidth="24" stroke={topicColor(at)} />
            {notches.map((notch) => (
              <circle key={notch} {...arcProps(notch - 2, 4)} strokeWidth="10" className="stroke-surface" />
            ))}
          </g>
        ))}
        <text x="100" y="97" textAnchor="middle" dominantBaseline="central" fontSize="38" className="timer-label">
          {total}
        </text>
        <text x="100" y="124" textAnchor="middle" fontSize="12" className="timer-note">
          {tIn('below the number', '{count, plural, one {minute} other {minutes}}', { count: total })}
        </text>
      </svg>
      <ol className="grid gap-1.5">
        {parts.map(({ label, ms, extensions }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: topics can have the same title, and their order does not change
          <li key={at} className="grid grid-cols-[3.75rem_minmax(0,1fr)] gap-2">
            <span className="fact pt-0.5 text-muted">{topicMinutesText(ms)}</span>
            <span>
              <svg viewBox="0 0 2 2" aria-hidden="true" className="me-[0.4em] inline size-[0.65em] align-baseline">
                <circle cx="1" cy="1" r="1" fill={topicColor(at)} />
              </svg>
              <span dir="auto" className="wrap-anywhere">
                {label}
              </span>
              {extensions > 0 ? (
                <span className="fact text-muted">
                  {' '}
                  {t('{count, plural, =2 {extended twice} one {extended once} other {extended # times}}', {
                    count: extensions,
                  })}
                </span>
              ) : null}
            </span>
          </li>
        ))}
      </ol>
    </figure>
  )
}

function arcProps(from: number, length: number) {
  return {
    cx: 100,
    cy: 100,
    r: 80,
    pathLength: 1000,
    strokeDasharray: `${length} 1000`,
    // An SVG circle's stroke starts at 3 o'clock, so subtract 90° to measure `from` from the top.
    transform: `rotate(${from * 0.36 - 90} 100 100)`,
  }
}
