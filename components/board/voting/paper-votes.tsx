'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import { CountStepper } from './count-stepper.tsx'
import {
  diffPaperVotesToCommands,
  type PaperChanges,
  paperCountAfter,
  paperVoteCountsOf,
  paperVotersNeeded,
} from './paper-vote-commands.ts'

const place = 'paper'

/** The form in which the moderator taps the votes of people without a phone. */
export function PaperVotesForm({ close }: { close: () => void }): ReactNode {
  const { run } = useBoardLive()
  const view = useBoard((state) => state.view)
  const topics = view.topics.filter(({ status }) => status === 'open')
  const [changes, setChanges] = useState<PaperChanges>({ votes: new Map() })
  const count = paperCountAfter(view, changes)
  const busy = useIsCommandPending(place)

  async function save(event: FormEvent): Promise<void> {
    event.preventDefault()
    if (busy) return

    for (const command of diffPaperVotesToCommands(paperVoteCountsOf(view), count))
      if (!(await run(command, place)).ok) return
    close()
  }

  return (
    <form className="grid gap-3" onSubmit={(event) => void save(event)}>
      <p className="text-muted">{t('Tap the votes of people without a phone.')}</p>
      <div>
        {topics.map(({ id, title }) => (
          <CountStepper
            key={id}
            label={<bdi>{title}</bdi>}
            moreLabel={t('Add a vote for {title}', { title })}
            lessLabel={t('Take off a vote for {title}', { title })}
            count={count.votes.get(id) ?? 0}
            onChange={(votes) => setChanges({ ...changes, votes: new Map(changes.votes).set(id, votes) })}
          />
        ))}
      </div>
      <div className="dialog-foot">
        <CountStepper
          label={<b className="font-semibold">{t('People voting on paper')}</b>}
          moreLabel={t('Add a person')}
          lessLabel={t('Take off a person')}
          count={count.voters}
          least={paperVotersNeeded(view, count.votes)}
          onChange={(voters) => setChanges({ ...changes, voters })}
        />
        <RefusalMessage place={place} />
        <SendButton busy={busy}>{t('Save')}</SendButton>
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </form>
  )
}
