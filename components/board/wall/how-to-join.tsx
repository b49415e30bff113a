'use client'

import { type CSSProperties, Fragment, type ReactNode } from 'react'
import { offersNotesByEmail } from '#components/board/closing/offers-notes.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { withoutUrlScheme } from '#components/board/parts/labels-and-formatting.ts'
import { QrCode } from '#components/ui/qr-code.tsx'
import { linkWithCode } from '#lib/text/room-link'
import { t, tIn } from '#lib/translation/t'

/** A host or path with more characters than this may wrap. */
const maxUnbrokenLength = 22

/** Splits a URL into parts that must not wrap: host (with port), path and code, or the segments of a long host or path. */
export function splitUrlForWrapping(address: string): string[] {
  const [, host = '', path = '', code = ''] = /^([^/#]*)(\/[^#]*)?(#\w*)?$/.exec(withoutUrlScheme(address)) ?? []
  return [host, path, code].flatMap((part) => (part.length > maxUnbrokenLength ? part.split(/(?=[./-])/) : part || []))
}

/** Whether everyone follows the wall on a shared screen, where a link is of more use than a QR code. */
export const useIsOnline = (): boolean => useBoard(({ meeting }) => meeting?.mode === 'online')

function invitationText(board: Record<'closed' | 'offersNotes' | 'online' | 'isTable', boolean>): string {
  if (board.offersNotes) return t('Get the notes and invitations by email')
  if (board.closed) return t('Open the board')
  if (board.online) return tIn('above a web address', 'Join at')

  return board.isTable ? t('Scan to join this table') : t('Join on your phone')
}

type Props = { address: string; code?: string | undefined; table?: number | undefined }

/**
 * Shows the board's URL and, unless the event is online, its QR code. Both open the board at `table`. Once the board is
 * closed, they lead to the notes, if it offers them.
 */
export function HowToJoin({ address, code, table }: Props): ReactNode {
  const closed = useBoard(({ view }) => view.stage === 'closed')
  const shut = useBoard(({ view, rests }) => rests || view.cancelled || (view.locked && !closed))
  const offersNotes = useBoard(({ meeting }) => closed && meeting !== null && offersNotesByEmail(meeting))
  const online = useIsOnline()
  if (shut) return null
  const target = linkWithCode(table ? `${address}?table=${table}` : address, code)
  const parts = splitUrlForWrapping(online ? target : linkWithCode(address, code))
  const style = { '--characters': Math.max(...parts.map(({ length }) => length)) } as CSSProperties
  return (
    <div className={online ? 'wall-link' : 'wall-join'}>
      {online ? null : (
        <QrCode
          text={target}
          label={t('QR code of {address}', { address: withoutUrlScheme(target) })}
          className="wall-qr"
        />
      )}
      <p>{invitationText({ closed, offersNotes, online, isTable: Boolean(table) })}</p>
      <strong className="wall-address" style={style}>
        {parts.map((part, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: parts can repeat, and their order does not change
          <Fragment key={at}>
            <span>{part}</span>
            <wbr />
          </Fragment>
        ))}
      </strong>
    </div>
  )
}
