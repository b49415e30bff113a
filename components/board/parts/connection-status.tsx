'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { ConnectionState } from '#components/board/live/event-stream-connection.ts'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const names = perLanguage(
  (): Record<ConnectionState, string> => ({
    connecting: t('Connecting'),
    live: t('Live'),
    reconnecting: t('Reconnecting'),
    asleep: t('Paused'),
  }),
)

export function ConnectionStatus(): ReactNode {
  const link = useBoard((state) => state.connectionState)
  const stuck = useBoard((state) => state.stuck)
  const waiting = useBoard((state) => state.pending.filter((item) => item.state !== 'saved').length)
  const away = link === 'reconnecting' || (stuck && waiting > 0)
  const word =
    stuck && waiting > 0
      ? t('Offline: {count, plural, one {# change} other {# changes}} waiting', { count: waiting })
      : names()[link]
  return (
    <span className={away ? 'connection away' : link === 'live' ? 'connection on' : 'connection'}>
      <i aria-hidden="true" />
      <span className={away ? undefined : 'wide-word'}>{word}</span>
    </span>
  )
}
