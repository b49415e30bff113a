'use client'

import { type CSSProperties, Fragment, type ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { withoutUrlScheme } from '#components/board/live/labels-and-formatting.ts'
import { QrCode } from '#components/ui/qr-code.tsx'

/** A host or path with more characters than this may wrap. */
const maxUnbrokenLength = 22

/** Splits a URL into parts that must not wrap: host (with port) and path, or the segments of a long host or path. */
export function splitUrlForWrapping(address: string): string[] {
  const [, host = '', path = ''] = /^([^/]*)(\/.*)?$/.exec(withoutUrlScheme(address)) ?? []
  return [host, path].flatMap((part) => (part.length > maxUnbrokenLength ? part.split(/(?=[./-])/) : part || []))
}

/** Shows the board's URL and QR code. The code preselects `table`. Once the board is closed, both lead to the notes. */
export function HowToJoin({ address, table }: { address: string; table?: number | undefined }): ReactNode {
  const closed = useBoard(({ view }) => view.stage === 'closed')
  const shut = useBoard(({ view }) => view.cancelled || (view.locked && !closed))
  if (shut) return null
  const target = table ? `${address}?table=${table}` : address
  const parts = splitUrlForWrapping(address)
  const style = { '--characters': Math.max(...parts.map(({ length }) => length)) } as CSSProperties
  return (
    <div className="wall-join">
      <QrCode text={target} label={`QR code of ${withoutUrlScheme(target)}`} className="wall-qr" />
      <p>
        {closed
          ? 'Get the notes and invitations by email'
          : table
            ? `Scan to join table ${table}`
            : 'Join on your phone'}
        <strong className="wall-address" style={style}>
          {parts.map((part, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: parts can repeat, and their order does not change
            <Fragment key={at}>
              <span>{part}</span>
              <wbr />
            </Fragment>
          ))}
        </strong>
      </p>
    </div>
  )
}
