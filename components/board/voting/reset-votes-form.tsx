'use client'

import type { ReactNode } from 'react'
import { Confirmation } from '#components/board/dialogs/confirm.tsx'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { t } from '#lib/translation/t'

export function ResetVotesForm({ close }: { close: () => void }): ReactNode {
  const each = useBoard((state) => state.view.settings.votesEach)
  const hidden = useBoard((state) => state.view.votesHidden)
  const sentences = [
    t('Everyone gets {count, plural, one {# new vote} other {# new votes}}.', { count: each }),
    hidden
      ? t('Earlier votes stop counting, and stay hidden until voting ends.')
      : t('Earlier votes stay on the cards but stop counting.'),
    t('Any order you set by hand is cleared.'),
  ]

  return (
    <Confirmation
      text={sentences.join(' ')}
      choices={[{ yes: t('Reset votes'), command: { type: 'fresh-ballots' } }]}
      variant="primary"
      close={close}
    />
  )
}
