'use client'

import { Hand } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { ActionButton, useActionCommand } from '#components/board/parts/command-button.tsx'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

export function RaiseHandButton({ variant }: { variant: 'primary' | 'secondary' }): ReactNode {
  const command = useActionCommand('hand')
  const speaks = useBoard(({ view, me }) => view.speakerId === me?.id)
  if (!command) return null

  const isUp = command.type === 'lower-hand'
  return (
    <ActionButton action="hand" variant={isUp || speaks ? 'secondary' : variant} className={cx('hand', isUp && 'up')}>
      <Icon of={Hand} size={18} />
      <span className="button-word">{isUp ? t('Lower hand') : t('Raise hand')}</span>
    </ActionButton>
  )
}
