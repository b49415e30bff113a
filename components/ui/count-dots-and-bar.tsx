import type { ReactNode } from 'react'
import { t } from '#lib/translation/t'
import { cx } from './cx.ts'

/** The maximum number of dots to draw. A larger total is shown as a bar or an arc, with a text such as "12 of 40". */
export const maxDots = 24

type CountDotsProps = { filled: number; total?: number; own?: number; label: string; className?: string }

/** Draws `total` dots and fills `filled` of them. The first `own` are the viewer's. `label` is for screen readers. */
export function CountDots({ filled, total = filled, own = 0, label, className }: CountDotsProps): ReactNode {
  if (total > maxDots) return <CountBar filled={filled} total={total} label={label} className={className} />
  const kinds = Array.from({ length: total }, (_, at) => (at < filled ? cx('on', at < own && 'own') : undefined))
  const tens = Array.from({ length: Math.ceil(total / 10) }, (_, ten) => kinds.slice(ten * 10, ten * 10 + 10))
  return (
    <span role="img" aria-label={label} className={cx('dots', className)}>
      {tens.map((dots, ten) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: groups of dots have no identity but their position
        <span key={ten}>
          {dots.map((kind, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity but their position
            <i key={at} className={kind} />
          ))}
        </span>
      ))}
    </span>
  )
}

type CountBarProps = { filled: number; total: number; label: string; className: string | undefined }

function CountBar({ filled, total, label, className }: CountBarProps): ReactNode {
  const share = Math.min(100, Math.round((filled / total) * 1000) / 10)
  return (
    <span role="img" aria-label={label} className={cx('inline-flex max-w-full items-center gap-3', className)}>
      <svg className="dots-bar" aria-hidden="true">
        <rect width="100%" height="100%" className="fill-rim-soft" />
        <rect width={`${share}%`} height="100%" className="fill-rim" />
      </svg>
      {filled < total ? <span className="fact">{t('{count} of {total}', { count: filled, total })}</span> : null}
    </span>
  )
}
