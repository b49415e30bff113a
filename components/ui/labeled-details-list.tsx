import type { ReactNode } from 'react'
import { cx } from './cx.ts'

export type DetailRow = { label: string; value: ReactNode }

type Props = { items: readonly DetailRow[]; className?: string }

export function LabeledDetailsList({ items, className }: Props): ReactNode {
  return (
    <dl className={cx('facts', className)}>
      {items.map(({ label, value }) => (
        <div key={label} className="contents">
          <dt className="fact">{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}
