import type { ReactNode } from 'react'
import { cx } from './cx.ts'

/** A table column. `className` can set its width, to align two tables on a page. */
export type Column = { label: string; end?: boolean; hideLabel?: boolean; className?: string }
export type Row = { key: string; cells: readonly ReactNode[] }

type Props = {
  caption: string
  showCaption?: boolean
  /** Centers cells vertically, for rows that start with a picture. */
  middle?: boolean
  columns: readonly Column[]
  rows: readonly Row[]
  empty?: ReactNode
}

/** On phones, each row becomes a card headed by its first cell. `hideLabel` keeps a label only for screen readers. */
export function Table({ caption, showCaption = false, middle = false, columns, rows, empty }: Props): ReactNode {
  if (rows.length === 0 && empty) return empty
  return (
    <table className={cx('table', middle && 'table-middle')}>
      <caption className={showCaption ? 'heading text-lead' : 'sr-only'}>{caption}</caption>
      <thead>
        <tr>
          {columns.map(({ label, end, hideLabel, className }) => (
            <th key={label} scope="col" className={cx('fact', end && 'end', className)}>
              {hideLabel ? <span className="sr-only">{label}</span> : label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ key, cells }) => (
          <tr key={key}>
            {columns.map(({ label, end, hideLabel }, at) => (
              <td key={label} data-label={at === 0 || hideLabel ? '' : label} className={end ? 'end' : undefined}>
                {cells[at]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
