'use client'

import { type ReactNode, useState } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { cx } from '#components/ui/cx.ts'
import { QrCode } from '#components/ui/qr-code.tsx'
import { MAX_TABLES } from '#lib/board/model/state'
import { paths } from '#lib/paths'
import { formatCount } from '#lib/wording'

/** The suggested maximum of people per table, so that everyone gets to speak. */
const suggestedTableSize = 8
const numbersTo = (last: number) => Array.from({ length: last }, (_, at) => at + 1)

/** The form that splits the room into tables. `address` is the join URL for their QR codes (null in practice mode). */
export function SplitTablesForm({ slug, address }: { slug: string; address: string | null }): ReactNode {
  const tables = useBoard(({ view }) => view.tables?.length ?? 1)
  const people = useBoard(({ view }) => view.counts.people)
  const [count, choose] = useState(
    tables > 1 ? tables : Math.min(MAX_TABLES, Math.max(2, Math.ceil(people / suggestedTableSize))),
  )
  return (
    <>
      <p>
        Topics and votes stay shared. Each table gets its own timer and thumb vote, and anyone at it can run it. Count
        people online as a table.
      </p>
      <fieldset className="table-counts">
        <legend className="fact text-muted">
          Number of tables · {formatCount(people, 'person', 'people')}, about {Math.max(1, Math.round(people / count))}{' '}
          at each
        </legend>
        {numbersTo(MAX_TABLES).map((number) => (
          <button
            key={number}
            type="button"
            className={cx('chip', number === count && 'chip-on')}
            aria-pressed={number === count}
            onClick={() => choose(number)}
          >
            {number}
          </button>
        ))}
      </fieldset>
      <div>
        <CommandButton
          place="split"
          aria-disabled={count === tables || undefined}
          command={{ type: 'set-tables', count }}
        >
          {count === 1 ? 'Go back to one table' : `Split into ${count} tables`}
        </CommandButton>
      </div>
      <RefusalMessage place="split" />
      {tables > 1 ? (
        <p role="status">
          There are {tables} tables. People tap theirs on their phones{address ? ', or scan its code' : ''}.
        </p>
      ) : null}
      {tables > 1 && address ? <TableQrCodes slug={slug} address={address} tables={tables} /> : null}
    </>
  )
}

function TableQrCodes({ slug, address, tables }: { slug: string; address: string; tables: number }): ReactNode {
  const code = useBoard(({ me }) => (me?.code ? `#${me.code}` : ''))
  return (
    <ul className="table-codes">
      {numbersTo(tables).map((table) => (
        <li key={table}>
          <QrCode text={`${address}?table=${table}${code}`} label={`QR code of table ${table}`} />
          <a href={`${paths.wallScreen(slug)}?table=${table}`} target="_blank" rel="noreferrer">
            Screen of table {table}
          </a>
        </li>
      ))}
    </ul>
  )
}
