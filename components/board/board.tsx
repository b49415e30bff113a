'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { BarMiddle, BottomBar } from '#components/board/bar/bar.tsx'
import { ChoosingBar } from '#components/board/bar/choosing-bar.tsx'
import { PopOutProvider } from '#components/board/call/pop-out-provider.tsx'
import { BoardHeader } from '#components/board/header/header.tsx'
import type { BoardServer } from '#components/board/live/board-api-client.ts'
import { BoardProvider, useBoard } from '#components/board/live/board-provider.tsx'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { BoardDialogs } from '#components/board/parts/board-dialogs.tsx'
import { type BoardEvent, BoardEventProvider } from '#components/board/parts/event-context.tsx'
import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'
import { LiveRegion, useConnectionAnnouncements } from '#components/board/parts/live-region.tsx'
import { AllTopicsContext } from '#components/board/parts/render-all-topics-context.ts'
import { ScriptsNotStartedNotice } from '#components/board/parts/scripts-not-started-notice.tsx'
import { useFocusRecovery } from '#components/board/parts/use-focus-recovery.ts'
import { useNoteFieldScrollAnchor } from '#components/board/parts/use-scroll-anchor.ts'
import { useScrollToTop } from '#components/board/parts/use-scroll-to-top.ts'
import { useStartOverLink } from '#components/board/parts/use-start-over-link.ts'
import { useResumedSignIn } from '#components/board/seat/use-resumed-sign-in.ts'
import { useShortcuts } from '#components/board/shortcuts/use-shortcuts.ts'
import { hasDiscussedTopic } from '#components/board/stage/stage-topics.ts'
import { AnswersProvider } from '#components/board/takeaway/answers-context.tsx'
import { NotSaved } from '#components/board/texts/not-saved.tsx'
import { ChoosingLayout } from '#components/board/topics/choosing-layout.tsx'
import { EarlierTopicsProvider } from '#components/board/topics/earlier-topics-context.tsx'
import { FrequentTopicsProvider } from '#components/board/topics/frequent-topics-context.tsx'
import { useReturnedVotesAnnouncement } from '#components/board/topics/merged-topics.tsx'
import { useLinkTarget } from '#components/board/topics/use-link-target.ts'
import { useScrollToAddedTopic } from '#components/board/topics/use-scroll-to-added-topic.ts'
import { useAutomaticDoneMark } from '#components/board/voting/use-voting.ts'
import { contentId } from '#components/layout/skip-link.tsx'
import type { Earlier } from '#domains/board/view/topic-origin'
import { BoardNotices } from './board-notices.tsx'

const useClosedSummaryModule = createLazyModuleHook(
  () => import('#components/board/closing/closed-summary.tsx'),
  ({ view }) => view.phase === 'closed',
)

const useRestingModule = createLazyModuleHook(
  () => import('#components/board/closing/resting-board.tsx'),
  ({ rests }) => rests,
)

/** Loads the closed board ahead, so that someone who is typing a note or an answer when it closes loses no keys. */
function usePreloadClosedSummary(): void {
  const hasNoteFields = useBoard((state) => state.view.phase === 'discussing' || hasDiscussedTopic(state))

  useEffect(() => {
    // A failure is reported once the module is needed.
    if (hasNoteFields) useClosedSummaryModule.load().catch(() => undefined)
  }, [hasNoteFields])
}

/** Loads the discussion and the alerts as soon as the meeting is underway, in case the connection drops later. */
const useMeetingModule = createLazyModuleHook(
  () => import('#components/board/stage/meeting-parts.ts'),
  ({ underway, view }) => underway || view.stage !== 'before' || view.clock !== null,
)

/** The board of an event, rendered on the server and live after hydration. */
export function Board({
  first,
  event,
  idea = '',
  serve,
  notice,
  afterward,
  actions,
  frequent = [],
  earlier,
  whole = false,
}: {
  first: InitialBoardState
  event: BoardEvent
  /** Creates a backend to use instead of the site's API. Only the practice board passes one. */
  serve?: () => BoardServer
  notice?: ReactNode
  /** Shown on the closed board: the offer to get the notes by email. */
  afterward?: ReactNode
  /** The list of unfinished action items from earlier events, shown while people propose and vote. */
  actions?: ReactNode
  /** The prefilled title for a new topic, when the user came through a link in the library. */
  idea?: string
  /** The titles of the community's popular topics, which the topic form suggests. */
  frequent?: readonly string[]
  /** The topics left over from earlier boards. Practice boards have none. */
  earlier?: Earlier
  /** If true, the server renders all topics instead of only the first ones, for clients without JavaScript. */
  whole?: boolean
}): ReactNode {
  return (
    <BoardProvider first={first} serve={serve}>
      <BoardEventProvider event={event}>
        <EarlierTopicsProvider first={earlier}>
          <FrequentTopicsProvider frequent={frequent}>
            <AllTopicsContext value={whole}>
              <PopOutProvider>
                <BoardDialogs>
                  <AnswersProvider>
                    <BoardShell idea={idea} notice={notice} afterward={afterward} actions={actions} />
                  </AnswersProvider>
                </BoardDialogs>
              </PopOutProvider>
            </AllTopicsContext>
          </FrequentTopicsProvider>
        </EarlierTopicsProvider>
      </BoardEventProvider>
    </BoardProvider>
  )
}

type Layout = 'choosing' | 'discussion' | 'closed' | 'resting'

function layoutOf({ view, rests }: BoardState): Layout {
  if (rests) return 'resting'
  if (view.phase === 'closed') return 'closed'
  return view.phase === 'discussing' && !view.cancelled ? 'discussion' : 'choosing'
}

type BoardShellProps = { idea: string; notice: ReactNode; afterward: ReactNode; actions: ReactNode }

function BoardShell({ idea, notice, afterward, actions }: BoardShellProps): ReactNode {
  const layout = useBoard(layoutOf)
  const cancelled = useBoard(({ view }) => view.cancelled)
  const closing = useClosedSummaryModule()
  const resting = useRestingModule()
  const meeting = useMeetingModule()
  const board = useRef<HTMLDivElement>(null)
  useFocusRecovery(board, contentId)
  useNoteFieldScrollAnchor(board)

  const { bar, body } = {
    choosing: { bar: <ChoosingBar />, body: <ChoosingLayout idea={idea} actions={actions} /> },
    discussion: meeting && { bar: <meeting.DiscussionBar />, body: <meeting.DiscussionLayout /> },
    closed: closing && { bar: <closing.ClosedBar />, body: <closing.ClosedSummary>{afterward}</closing.ClosedSummary> },
    resting: resting && { bar: <resting.RestingBar />, body: <resting.RestingBoard /> },
  }[layout] ?? { bar: <BarMiddle />, body: null }

  return (
    <div ref={board} className="board">
      <BoardHeader />
      <ScriptsNotStartedNotice />
      {/* When the discussion starts, the focus goes from whatever was removed to the running topic. */}
      <main id={contentId} tabIndex={-1} data-home={layout === 'choosing' ? 'stage' : undefined} className="board-main">
        <BoardNotices>
          {meeting && layout === 'choosing' ? <meeting.BegunAnswer /> : null}
          {closing && layout === 'closed' ? <closing.BegunNotes /> : null}
          <NotSaved />
        </BoardNotices>
        {/* The bar comes before the topics in the HTML, as there may be hundreds of them. */}
        <BottomBar idea={idea}>{bar}</BottomBar>
        {notice}
        {body}
      </main>
      <LiveRegion />
      <BoardEffects idea={idea} />
      {meeting && !cancelled ? <meeting.MeetingAlerts /> : null}
    </div>
  )
}

/** A component of its own, so that what these hooks watch doesn't render the whole board again. */
function BoardEffects({ idea }: { idea: string }): ReactNode {
  useScrollToTop(useBoard(layoutOf))
  useScrollToAddedTopic()
  usePreloadClosedSummary()
  useResumedSignIn()
  useShortcuts()
  useLinkTarget(idea)
  useStartOverLink()
  useConnectionAnnouncements()
  useReturnedVotesAnnouncement()
  useAutomaticDoneMark()
  return null
}
