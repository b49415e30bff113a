'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { ConnectionState } from '#components/board/live/event-stream-connection.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { cx } from '#components/ui/cx.ts'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const names = perLanguage(
  (): Record<ConnectionState, string> => ({
    connecting: t('Connecting'),
    live: t('Live'),
    reconnecting: t('Reconnecting'),
    asleep: t('Paused'),
    'locked-out': t('Signed out'),
  }),
)

/** What is wrong with the connection, or null. */
export function connectionTroubleOf({ connectionState, stuck, pending }: BoardState): string | null {
  if (connectionState === 'locked-out') return names()[connectionState]

  const count = stuck ? pending.filter(({ state }) => state !== 'saved').length : 0
  if (count > 0) return t('Offline: {count, plural, one {# change} other {# changes}} waiting', { count })

  return connectionState === 'reconnecting' ? names().reconnecting : null
}

/** Names trouble with the connection. Otherwise it shows `children`, or without them the connection's state. */
export function ConnectionStatus({ children }: { children?: ReactNode }): ReactNode {
  const connection = useBoard((state) => state.connectionState)
  const trouble = useBoard(connectionTroubleOf)
  const sign = (
    <>
      <i aria-hidden="true" />
      <span>{trouble ?? names()[connection]}</span>
    </>
  )
  if (trouble) return <span className="connection away">{sign}</span>

  return <span className={cx('connection', connection === 'live' && 'on')}>{children ?? sign}</span>
}
