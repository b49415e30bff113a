import type { ReactNode } from 'react'
import { formatAdmissionCode, withoutUrlScheme } from '#components/board/parts/labels-and-formatting.ts'
import { QrCode } from '#components/ui/qr-code.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { linkWithCode } from '#lib/text/room-link'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

type Props = {
  eventTitle: string
  /** The tables' names, from table 1. A table without a name has an empty string. */
  names: readonly string[]
  address: string
  /** The board's secret code, if the viewer may see it. */
  code: string | undefined
  /** Whether someone who types the address must type the code too. */
  needsCode: boolean
}

/** One card for each table, to print and cut apart. Its QR code opens the board at that table. */
export function TableCards({ eventTitle, names, address, code, needsCode }: Props): ReactNode {
  return (
    <ul className="table-cards">
      {names.map((name, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a table's place in the list is its number
        <li key={at}>
          <p dir={directionOf(eventTitle)}>{eventTitle}</p>
          <h2 className="heading-tight">
            {t('Table {table}', { table: at + 1 })}
            {name ? <bdi>{name}</bdi> : null}
          </h2>
          <QrCode
            text={linkWithCode(`${address}?table=${at + 1}`, code)}
            label={t('QR code of table {table}', { table: at + 1 })}
          />
          <p>{needsCode ? howToJoinText(address, code) : howToJoinText(linkWithCode(address, code))}</p>
        </li>
      ))}
    </ul>
  )
}

function howToJoinText(url: string, code?: string): ReactNode {
  const address = <strong>{withoutUrlScheme(url)}</strong>
  return code
    ? tRich('Scan to join this table, or go to {address} and enter {code}', {
        address,
        code: <strong>{formatAdmissionCode(code)}</strong>,
      })
    : tRich('Scan to join this table, or go to {address}', { address })
}
