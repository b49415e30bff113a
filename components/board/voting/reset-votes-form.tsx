'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

export function ResetVotesForm({ close }: { close: () => void }): ReactNode {
  const { run } = useBoardLive()
  const each = useBoard((state) => state.view.settings.votesEach)
  const hidden = useBoard((state) => state.view.votesHidden)
  return (
    <>
      <p>
        {t('Everyone gets {count, plural, one {# new vote} other {# new votes}}.', { count: each })}{' '}
        {hidden
          ? t('Earlier votes stop counting, and stay hidden until voting ends.')
          : t('Earlier votes stay on the cards but stop counting.')}{' '}
        {t('Any order you set by hand is cleared.')}
      </p>
      <div className="flex flex-wrap gap-3">
        <Button
          onClick={() => {
            close()
            void run({ type: 'fresh-ballots' }, boardPlace)
          }}
        >
          {t('Reset votes')}
        </Button>
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </>
  )
}
