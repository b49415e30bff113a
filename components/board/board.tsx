'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { ExportLinks } from '#components/board/closing/export-links.tsx'
import { BoardShortcuts } from '#components/board/dialogs/shortcuts.tsx'
import type { BoardServer } from '#components/board/live/board-api-client.ts'
import { BoardProvider, useBoard } from '#components/board/live/board-provider.tsx'
import { voteVisibilityText } from '#components/board/live/labels-and-formatting.ts'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import { BoardDialogs } from '#components/board/parts/board-dialogs.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'
import { useDiscussionControls, useModeratorControls } from '#components/board/parts/on-demand-controls.ts'
import { LiveRegion, RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { AllTopicsContext } from '#components/board/parts/render-all-topics-context.ts'
import { ScriptsNotStartedNotice } from '#components/board/parts/scripts-not-started-notice.tsx'
import { useFocusRecovery } from '#components/board/parts/use-focus-recovery.ts'
import { useNoteFieldScrollAnchor } from '#components/board/parts/use-scroll-anchor.ts'
import { EventLine } from '#components/board/seat/event-line.tsx'
import { WhoYouAre } from '#components/board/seat/who-you-are.tsx'
import { PhaseProgress } from '#components/board/stage/phase-progress.tsx'
import { useEventEnd, useLiveEvent } from '#components/board/stage/use-event-end.ts'
import { useTableComponents } from '#components/board/tables/lazy-split-room-components.ts'
import { EarlierTopics } from '#components/board/topics/earlier-topics.tsx'
import { EarlierTopicsProvider } from '#components/board/topics/earlier-topics-context.tsx'
import { TopicForm } from '#components/board/topics/form.tsx'
import { FrequentTopicsProvider } from '#components/board/topics/frequent-topics-context.tsx'
import { ParkedTopics, TopicList } from '#components/board/topics/list.tsx'
import { useReturnedVotesAnnouncement } from '#components/board/topics/merged-topics.tsx'
import { TopicAddedToast } from '#components/board/topics/topic-added-toast.tsx'
import { UnsentNote } from '#components/board/topics/unsent-note.tsx'
import { usePrefilledProposeDialog } from '#components/board/topics/use-prefilled-propose-dialog.ts'
import { OwnVotesSummary } from '#components/board/voting/own-votes-summary.tsx'
import { useMarkEarlyVoterDone } from '#components/board/voting/use-voting.ts'
import { VotesLeft } from '#components/board/voting/votes-left.tsx'
import { readRememberedCallLink } from '#components/events/remembered-call-link.ts'
import { contentId } from '#components/layout/skip-link.tsx'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import type { Phase } from '#lib/board/model/state'
import type { Earlier } from '#lib/board/view/topic-origin'
import { t } from '#lib/translation/t'
import { GuestNameButton, ModeratorLogButton, TimerAlertsButton } from './board-footer.tsx'
import { type BoardEvent, BoardHeader } from './board-header.tsx'
import { JoinForm } from './join-form.tsx'
import { MissedChangesNotice } from './missed-changes-notice.tsx'
import { PhaseInstructions } from './phase-instructions.tsx'
import { PrivacyNote } from './privacy-note.tsx'

const useClosedSummaryModule = createLazyModuleHook(
  () => import('#components/board/closing/closed-summary.tsx'),
  ({ view }) => view.phase === 'closed',
)

/** Loads the discussion's layout and alerts as soon as the meeting is underway, in case the connection drops later. */
const useMeetingModule = createLazyModuleHook(
  async () => {
    const [layout, alerts] = await Promise.all([
      import('#components/board/stage/discussion-layout.tsx'),
      import('#components/board/call/meeting-alerts.tsx'),
    ])
    return { ...layout, ...alerts }
  },
  ({ underway, view }) => underway || view.stage === 'running' || view.clock !== null,
)

/** Loads the controls for a video call: for participants during the meeting, and for moderators before it, too. */
const useCallBar = createLazyModuleHook(
  () => import('#components/board/call/call-bar.tsx'),
  ({ meeting, underway, view, me }) =>
    (meeting?.mode === 'online' || meeting?.mode === 'hybrid') &&
    (me?.moderator ? view.stage !== 'closed' : underway && me?.removed === false),
)

const useActingModeratorModule = createLazyModuleHook(
  () => import('#components/board/stage/acting-moderator-notice.tsx'),
  ({ view, away }) => !view.cancelled && (away || view.deputyId !== null),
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
      <EarlierTopicsProvider first={earlier}>
        <FrequentTopicsProvider frequent={frequent}>
          <AllTopicsContext value={whole}>
            <BoardDialogs>
              <BoardShell event={event} idea={idea} notice={notice} afterward={afterward} actions={actions} />
            </BoardDialogs>
          </AllTopicsContext>
        </FrequentTopicsProvider>
      </EarlierTopicsProvider>
    </BoardProvider>
  )
}

type BoardShellProps = { event: BoardEvent; idea: string; notice: ReactNode; afterward: ReactNode; actions: ReactNode }

function BoardShell({ event: first, idea, notice, afterward, actions }: BoardShellProps): ReactNode {
  const event = useRememberedCallLink(useLiveEvent(first))
  const phase = useBoard((state) => state.view.phase)
  const cancelled = useBoard((state) => state.view.cancelled)
  const board = useRef<HTMLDivElement>(null)
  const until = useEventEnd(event)
  const moderation = useModeratorControls()
  const closing = useClosedSummaryModule()
  const tables = useTableComponents()
  const acting = useActingModeratorModule()
  const meeting = useMeetingModule()
  const call = useCallBar()
  // Preload the timer controls before the first topic starts, in case the connection drops later.
  useDiscussionControls()
  useFocusRecovery(board, contentId)
  useNoteFieldScrollAnchor(board)
  useReturnedVotesAnnouncement()
  useMarkEarlyVoterDone()
  useScrollToTopOnPhaseChange(phase)
  useJoinDialog(first.slug, idea)
  return (
    <div ref={board} className="board">
      <BoardHeader event={event}>{call ? <call.CallHeaderButton /> : null}</BoardHeader>
      <ScriptsNotStartedNotice />
      {notice}
      {cancelled ? (
        <aside className="board-notice" aria-label={t('Canceled')}>
          {t('This event is canceled. You can still read the board.')}
        </aside>
      ) : null}
      <noscript>
        <p className="board-notice fact">
          {t('JavaScript is off, so this page won’t update. Reload to see what’s new.')}
        </p>
      </noscript>
      <main id={contentId} tabIndex={-1} className="board-main">
        <div className="board-top">
          <EventLine event={event} />
          <WhoYouAre slug={event.slug} />
          {call ? <call.CallBar event={event} /> : null}
          {cancelled || !moderation ? null : <moderation.PhaseBar event={event} />}
          {acting ? <acting.ActingModeratorNotice /> : null}
          <MissedChangesNotice />
          <UnsentNote />
          <RefusalMessage place="board" />
          <PhaseInstructions event={event} />
          <PrivacyNote />
          <JoinForm slug={event.slug} idea={idea} />
          {tables ? <tables.ChooseTableBar /> : null}
        </div>
        {phase === 'closed' ? (
          closing && <closing.ClosedSummary event={event}>{afterward}</closing.ClosedSummary>
        ) : phase === 'discussing' && !cancelled ? (
          meeting && <meeting.DiscussionLayout until={until} timeZone={event.timeZone} />
        ) : (
          <ProposeAndVoteLayout idea={idea} isCancelled={cancelled} actions={actions} />
        )}
        <OwnVotesSummary />
        <div className="board-feet">
          <GuestNameButton named />
          <TimerAlertsButton />
          <BoardShortcuts />
          <ModeratorLogButton timeZone={event.timeZone} />
          <ExportLinks />
        </div>
      </main>
      <TopicAddedToast />
      <LiveRegion />
      {meeting && !cancelled && phase !== 'closed' ? <meeting.MeetingAlerts /> : null}
    </div>
  )
}

/** The event with the personal link that this tab joined the call by, if the server gave this viewer no link. */
function useRememberedCallLink(event: BoardEvent): BoardEvent {
  const [callUrl, setCallUrl] = useState<string | null>(null)
  useEffect(() => setCallUrl(readRememberedCallLink(event.id)), [event.id])
  return callUrl && !event.callUrl ? { ...event, callUrl } : event
}

/** Scrolls to the top when the discussion starts or the board closes (the layout changes), unless the user types. */
function useScrollToTopOnPhaseChange(phase: Phase): void {
  const last = useRef(phase)
  useEffect(() => {
    if (last.current === phase) return
    last.current = phase
    const isTyping = document.activeElement?.matches('main :is(input, textarea, select)') === true
    if ((phase === 'discussing' || phase === 'closed') && !isTyping) scrollTo(0, 0)
  }, [phase])
}

/** Opens the join dialog when a visitor tries to take part. Using a dialog keeps their scroll position. */
function useJoinDialog(slug: string, idea: string): void {
  const asked = useBoard((state) => state.joinAsked)
  const voting = useBoard((state) => state.joinFor === 'vote')
  const openDialog = useDialog()
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each command that needs joining first
  useEffect(() => {
    if (asked > 0) openDialog({ kind: 'join', slug, idea, voting })
  }, [asked])
}

type ProposeAndVoteLayoutProps = { idea: string; isCancelled: boolean; actions: ReactNode }

/** The layout for proposing and voting. The sidebar is first in the HTML, as there may be hundreds of topics. */
function ProposeAndVoteLayout({ idea, isCancelled, actions }: ProposeAndVoteLayoutProps): ReactNode {
  const proposing = useBoard(({ view, me }) => view.proposing && me !== null && !me.removed)
  const hidden = useBoard((state) => state.view.votesHidden)
  const named = useBoard(({ view }) => view.settings.votesNamed && !view.settings.chathamHouse)
  const others = useBoard(({ view }) => view.topics.some(({ secret }) => secret))
  usePrefilledProposeDialog(idea, proposing)
  const openDialog = useDialog()
  return (
    <div className="board-body board-choosing">
      <div className="board-side">
        {isCancelled ? null : <PhaseProgress />}
        {isCancelled ? null : <VotesLeft />}
        {proposing ? (
          <Card as="section" aria-label={t('Propose a topic')} className="side-propose needs-script">
            <TopicForm scope="side" idea={idea} />
          </Card>
        ) : null}
      </div>
      <TopicList
        status="open"
        title={t('Topics')}
        aside={isCancelled ? undefined : voteVisibilityText(hidden, named)}
        grid
        empty={
          <>
            <p>{emptyTopicListText(isCancelled, others)}</p>
            {proposing ? (
              <Button className="propose-first needs-script mt-4" onClick={() => openDialog({ kind: 'propose' })}>
                {others ? t('Propose a topic') : t('Propose the first topic')}
              </Button>
            ) : null}
          </>
        }
      />
      <DiscussedTopics />
      <ParkedTopics grid />
      {isCancelled ? null : <EarlierTopics />}
      {actions}
    </div>
  )
}

/** The text for an empty topic list. `others` is true if other people's topics are hidden until voting starts. */
function emptyTopicListText(isCancelled: boolean, others: boolean): string {
  if (others)
    return isCancelled
      ? t('You didn’t propose a topic.')
      : t('You haven’t proposed a topic yet. What should we talk about?')
  return isCancelled ? t('No topics were proposed.') : t('No topics yet. What should we talk about?')
}

function DiscussedTopics(): ReactNode {
  const any = useBoard((state) => state.view.topics.some(({ status }) => status === 'discussed'))
  return any ? <TopicList status="discussed" title={t('Discussed')} grid /> : null
}
