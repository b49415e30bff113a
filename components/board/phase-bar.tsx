'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate, phaseNames } from '#components/board/live/labels-and-formatting.ts'
import { phaseAfterPendingCommands } from '#components/board/live/phase-after-pending-commands.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { topicsLeftToDiscussOf } from '#components/board/live/topics-left-to-discuss.ts'
import { CommandButton, useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { LastActionWithUndo } from '#components/board/stage/last-action-with-undo.tsx'
import { hasDiscussedTopic } from '#components/board/voting/use-voting.ts'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import type { Phase } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import type { BoardEvent } from './board-header.tsx'
import { EarlyStartNotice } from './early-start-notice.tsx'
import { ModeratorToolButtons } from './moderator-tool-buttons.tsx'

const switchablePhases: Phase[] = ['collecting', 'voting', 'discussing']

/** The moderator's buttons that switch the board between collecting, voting and discussing, or close it. */
export function PhaseBar({ event }: { event?: Pick<BoardEvent, 'slug' | 'joinAddress'> | undefined }): ReactNode {
  const phase = useBoard((state) => state.view.phase)
  const moderator = useBoard((state) => state.me?.moderator === true)
  const closeBoard = useCloseBoard()
  if (!moderator || phase === 'closed') return null
  return (
    <div className="phase-bar needs-script">
      <fieldset className="phases">
        <legend className="sr-only">{t('Phase of the board')}</legend>
        {switchablePhases.map((to) => (
          <PhaseButton key={to} to={to} now={phase === to} />
        ))}
        <Button className="phase" variant="quiet" data-key="close" onClick={closeBoard}>
          {t('Close…')}
        </Button>
      </fieldset>
      <NextPhaseButton event={event} />
      {phase === 'discussing' ? null : <LastActionWithUndo />}
      <EarlyStartNotice />
      <ModeratorToolButtons event={event} />
      <RefusalMessage place="phase" />
    </div>
  )
}

function PhaseButton({ to, now }: { to: Phase; now: boolean }): ReactNode {
  const { run } = useBoardLive()
  const from = useBoard(phaseAfterPendingCommands)
  const busy = useIsCommandPending('phase', (command) => command.type === 'set-phase' && command.phase === to)
  return (
    <Button
      className="phase"
      variant="quiet"
      data-key={`phase-${to}`}
      aria-pressed={now}
      aria-busy={busy}
      onClick={() => void run({ type: 'set-phase', phase: to, from }, 'phase')}
    >
      {phaseNames()[to]}
      <BusyDots on={busy} />
    </Button>
  )
}

/** The button for the next phase, with advice on when to press it. Not shown during the discussion. */
function NextPhaseButton({ event }: Parameters<typeof PhaseBar>[0]): ReactNode {
  const phase = useBoard((state) => state.view.phase)
  const from = useBoard(phaseAfterPendingCommands)
  const hidden = useBoard((state) => state.view.votesHidden)
  const again = useBoard((state) => state.view.phase === 'voting' && hasDiscussedTopic(state))
  const empty = useBoard((state) => topicsLeftToDiscussOf(state.view).length === 0)
  if (phase !== 'collecting' && phase !== 'voting') return null
  if (phase === 'collecting' && empty)
    return event?.joinAddress ? (
      <InvitePeoplePrompt slug={event.slug} address={event.joinAddress} />
    ) : (
      <p className="phase-advice">{t('Ask everyone to add a topic.')}</p>
    )
  const to = phase === 'collecting' ? 'voting' : 'discussing'
  return (
    <div className="phase-next">
      <CommandButton once place="phase" command={{ type: 'set-phase', phase: to, from }}>
        {to === 'voting' ? t('Start voting') : t('Start the discussion')}
      </CommandButton>
      <p className="phase-advice">
        {again ? `${t('Everyone got back their votes on discussed topics.')} ` : ''}
        {to === 'voting' ? t('Wait until there’s enough to choose from.') : t('Wait until everyone’s done.')}
        {hidden && to === 'discussing' ? ` ${t('This reveals the votes.')}` : ''}
      </p>
    </div>
  )
}

function InvitePeoplePrompt({ slug, address }: { slug: string; address: string }): ReactNode {
  const openDialog = useDialog()
  return (
    <div className="phase-next">
      <Button onClick={() => openDialog({ kind: 'invite', address, slug })}>{t('Invite people')}</Button>
      <p className="phase-advice">{t('Then ask everyone to add a topic.')}</p>
    </div>
  )
}

export function CloseBoardButton(): ReactNode {
  return (
    <Button className="needs-script" onClick={useCloseBoard()}>
      {t('Close the board…')}
    </Button>
  )
}

/** Names the tables that are still discussing. The close dialog shows this, since the moderator sees only one table. */
function tablesStillDiscussingText({ view, index }: BoardState): string {
  const sentences = view.tables?.map(({ number, current }) => {
    const title = index.topics.get(current?.topicId ?? '')?.title
    return title
      ? `${t('Table {table} is still discussing “{title}”.', { table: number, title: bidiIsolate(title) })} `
      : ''
  })
  return sentences?.join('') ?? ''
}

function useCloseBoard(): () => void {
  const from = useBoard(phaseAfterPendingCommands)
  const running = useBoard(tablesStillDiscussingText)
  const startsAt = useBoard(({ meeting }) => meeting?.startsAt ?? '')
  const { clock } = useBoardLive()
  const notStartedWarning = () =>
    Date.parse(startsAt) > clock.now()
      ? `${t('This event hasn’t started yet. It stays upcoming, but no one can add topics.')} `
      : ''
  const openDialog = useDialog()
  return () =>
    openDialog({
      kind: 'confirm',
      title: t('Close this board?'),
      text:
        notStartedWarning() +
        running +
        t(
          'This ends the discussion and starts the closing round: everyone can add one takeaway. We’ll draft the notes. A moderator can reopen the board later.',
        ),
      choices: [{ yes: t('Close board'), command: { type: 'set-phase', phase: 'closed', from } }],
      place: 'phase',
    })
}
