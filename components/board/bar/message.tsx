'use client'

import { type ReactNode, useSyncExternalStore } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { connectionTroubleOf } from '#components/board/parts/connection-status.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'
import { useRunControls } from '#components/board/parts/on-demand-controls.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { isModerator } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import { votingHasEnded } from '#domains/board/model/state'
import { t } from '#lib/translation/t'
import { TopicAddedNotice } from './topic-added-notice.tsx'
import { useExpiringMessage } from './use-expiring-message.ts'
import { useModeratorIsMissed } from './use-moderator-is-missed.ts'
import { useRecentUndoableAct } from './use-recent-undoable-act.ts'

const useActingModeratorModule = createLazyModuleHook(
  () => import('./acting-moderator-notice.tsx'),
  ({ view, away, rests }) => !rests && view.stage !== 'closed' && (away || view.deputyId !== null),
)

/** With more participants than this, the board suggests splitting the room. */
const maxPeopleAtOneTable = 10

// Not translated: a media query.
const barHasRoom = '(min-width: 75rem)'

function subscribeToWidth(listener: () => void): () => void {
  const query = matchMedia(barHasRoom)
  query.addEventListener('change', listener)
  return () => query.removeEventListener('change', listener)
}

/** The board's one message: in the bar where that has room, and else in the place of the header's subtitle. */
export function BoardMessage({ slot }: { slot: 'bar' | 'header' }): ReactNode {
  const isInBar = useSyncExternalStore(
    subscribeToWidth,
    () => matchMedia(barHasRoom).matches,
    () => true,
  )
  const hasRefusal = useBoard(({ refusals }) => boardPlace in refusals)
  const isOffline = useBoard((state) => connectionTroubleOf(state) !== null)
  if (isInBar !== (slot === 'bar')) return null
  if (hasRefusal) return <RefusalNotice />

  // The subtitle names the trouble, so nothing may cover it.
  return isOffline && !isInBar ? null : <MostImportantNotice isInHeader={!isInBar} />
}

function MostImportantNotice({ isInHeader }: { isInHeader: boolean }): ReactNode {
  const addedId = useBoard(({ index, added }) => (index.topics.has(added ?? '') ? added : null))
  const hasMissed = useBoard(({ missed }) => missed.length > 0)
  const isRunning = useBoard(({ view }) => view.stage === 'running')
  const needsModerator = useModeratorIsMissed() && isRunning
  const undoable = useRecentUndoableAct()
  const controls = useRunControls()
  const acting = useActingModeratorModule()

  if (addedId) return <TopicAddedNotice topicId={addedId} />
  if (undoable && controls) return <controls.LastActionWithUndo isInHeader={isInHeader} />
  if (hasMissed && !needsModerator) return <MissedChangesNotice />
  return acting ? <acting.ActingModeratorNotice /> : <SplitSuggestion />
}

function RefusalNotice(): ReactNode {
  const { store } = useBoardLive()
  const refusal = useBoard(({ refusals }) => refusals[boardPlace])
  const dismiss = () => store.clearRefusal(boardPlace)
  // That a part of the page is missing stays true, so that message stays.
  const message = useExpiringMessage(refusal?.code !== 'unreachable' && refusal, dismiss)
  return (
    <div ref={message} className="board-refusal">
      <RefusalMessage place={boardPlace} />
      <Button size="small" variant="quiet" onClick={dismiss}>
        {t('OK')}
      </Button>
    </div>
  )
}

/** It expires, because it hides the phase and the time, and appears whenever a phone is unlocked. */
function MissedChangesNotice(): ReactNode {
  const { store } = useBoardLive()
  const missed = useBoard((state) => state.missed)
  const message = useExpiringMessage(missed, () => store.setMissed([]))
  const openDialog = useDialog()
  return (
    <div ref={message} className="board-message">
      <Button size="small" variant="quiet" onClick={() => openDialog({ kind: 'missed' })}>
        {t('While you were away')}…
      </Button>
    </div>
  )
}

function SplitSuggestion(): ReactNode {
  const isCrowded = useBoard(
    ({ view }) =>
      !view.tables && !votingHasEnded(view.phase) && !view.cancelled && view.counts.people > maxPeopleAtOneTable,
  )
  const moderator = useBoard(isModerator)
  const openDialog = useDialog()
  if (!isCrowded || !moderator) return null

  return (
    <div className="board-message">
      <p>{t('A big group.')}</p>
      <Button size="small" variant="quiet" onClick={() => openDialog({ kind: 'tables' })}>
        {t('Split into tables…')}
      </Button>
    </div>
  )
}
