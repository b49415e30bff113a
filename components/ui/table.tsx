import type { ReactNode } from 'react'
import { cx } from './cx.ts'

/**
 * A table column. `end` is for numbers. `hideLabel` keeps the label only for screen readers, and in the last columns
 * marks a row's actions. `className` can set the width, to align two tables on a page.
 */
type Column = { label: string; end?: boolean; hideLabel?: boolean; className?: string }
type Row = { key: string; cells: readonly ReactNode[] }

type Props = {
  caption: string
  showCaption?: boolean
  /** Keeps the columns' names only for screen readers, if the cells say enough. */
  hideHeads?: boolean
  /** Centers cells vertically, for rows that start with a picture. */
  middle?: boolean
  columns: readonly Column[]
  rows: readonly Row[]
  empty?: ReactNode
}

/** On phones, a row is its first cell, the other cells in one gray line below it, and its actions beside both. */
export function Table({ caption, showCaption, hideHeads, middle, columns, rows, empty }: Props): ReactNode {
  if (rows.length === 0 && empty !== undefined) return empty

  const firstAction = columns.findLastIndex(({ hideLabel }) => !hideLabel) + 1
  const classOf = (at: number) => {
    if (at === 0) return 'cell-name'
    return at < firstAction ? 'cell-detail' : 'cell-action'
  }

  return (
    <>
      {showCaption ? <p className="heading mb-3 text-lead wrap-anywhere">{caption}</p> : null}
      <table aria-label={caption} className={cx('table', middle && 'table-middle')}>
        <thead className={hideHeads ? 'sr-only' : undefined}>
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
              {columns.map(({ label, end }, at) => (
                <td key={label} data-label={end ? label : undefined} className={cx(classOf(at), end && 'end')}>
                  {cells[at]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}

/**
 * A value that needs its column's name. Phones have no columns, and show `words` in its place, or nothing for null.
 * Screen readers get the value at every width.
 */
export function OnPhone({ words, children }: { words: string | null; children: ReactNode }): ReactNode {
  return (
    <span data-phone={words ?? ''}>
      <span className="max-sm:sr-only">{children}</span>
    </span>
  )
}

/** Small print below a cell's value. On phones, it is a part of the gray line. */
export function CellNote({ children }: { children: ReactNode }): ReactNode {
  return <span className="cell-note">{children}</span>
}
