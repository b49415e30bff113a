import type { ReactNode } from 'react'
import { cx } from './cx.ts'

export function EmptyCupDrawing({ className }: { className?: string }): ReactNode {
  return (
    <svg viewBox="0 0 120 96" aria-hidden="true" className={className} fill="none">
      <path d="M84 36h14a12 12 0 0 1 0 24H84" className="stroke-rim" strokeWidth="5" />
      <circle cx="48" cy="48" r="43" className="fill-surface stroke-rim" strokeWidth="5" />
      <circle cx="48" cy="48" r="33" className="fill-rim-soft" />
      <path d="M19.4 64.5A33 33 0 0 0 64.5 76.6 44 44 0 0 1 19.4 64.5Z" className="fill-coffee" />
    </svg>
  )
}

type Props = { children: ReactNode; action?: ReactNode; className?: string }

export function EmptyState({ children, action, className }: Props): ReactNode {
  return (
    <div className={cx('grid justify-items-center gap-5 px-4 py-10 text-center', className)}>
      <EmptyCupDrawing className="w-24" />
      <div className="max-w-[42ch] text-balance text-muted">{children}</div>
      {action}
    </div>
  )
}
