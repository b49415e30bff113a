import { lateTakeawayCommandOf } from '#components/board/takeaway/late-takeaway.ts'
import { lateVoteRefusalOf } from '#components/board/voting/late-vote.ts'
import { tabStorage } from '#components/ui/browser-storage.ts'
import type { Frames } from '#domains/board/live/server-sent-events'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import type { BoardPage } from '#domains/board/queries'
import { viewKind } from '#domains/board/rules/policy'
import { checkCommandInBrowser } from '#domains/board/view/optimistic-updates'
import { formatStreamPosition } from '#domains/board/view/stream-position'
import { newId } from '#lib/ids'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { addsUnnamedTopic, createBoardAutoJoiner, justJoinedRefusal } from './auto-join.ts'
import { type BoardServer, createBoardApiClient } from './board-api-client.ts'
import { fetchIsLockedOut, isMembersOnlyRefusal } from './board-http-requests.ts'
import { createDisconnectionTracker } from './changes-while-away.ts'
import { createCommandOutbox, type Outcome } from './command-outbox.ts'
import { createEventStreamConnection, type FrameName } from './event-stream-connection.ts'
import { createLastSeenBoardStore } from './last-seen-board.ts'
import { leadToSignInUnlessTyping } from './lead-to-sign-in.ts'
import { phaseAfterPendingCommands } from './phase-after-pending-commands.ts'
import { boardPlace } from './places.ts'
import { createPressTracker } from './press-tracker.ts'
import { createServerClock } from './server-clock.ts'
import { createBoardStore, type Snapshot, type Viewer, viewerIdsOf } from './store.ts'
import { isTabHidden, watchTabVisibility } from './tab-visibility.ts'
import { waitForPaint } from './wait-for-paint.ts'

type WithoutId<C> = C extends unknown ? Omit<C, 'id'> : never

export type CommandDraft = WithoutId<BoardCommand>

/** What the server rendered: the board, the time, and the viewer. */
export type InitialBoardState = Snapshot & {
  boardId: Id
  now: number
  present: number
  viewer: Viewer
  /** If true, the board shows the public view even if someone is signed in. */
  publicly?: true
  /** The participants who had the board open. */
  here?: readonly Id[]
}

type JoinOptions = { watching: true }

export type BoardLive = ReturnType<typeof createBoardLive>

const noCookiesRefusal = perLanguage(() => ({
  code: 'no-cookies',
  message: t('Your browser is blocking cookies. Allow them for this site, then join again.'),
}))

const frameBatchMs = 8
const settleDelayMs = 60

/** Creates the browser's side of a live board: store, event stream and command outbox. Nothing runs until `start`. */
export function createBoardLive(
  { boardId, now, present, inRoom, viewer, view, me, meeting, publicly, here }: InitialBoardState,
  server: BoardServer = createBoardApiClient(boardId, publicly === true),
  fixedTable?: number,
) {
  let hasStopped = false

  // A measurement is several requests, and ends with the first that fails.
  const askTime = () => (hasStopped ? Promise.reject(new Error('stopped')) : server.time())
  const clock = createServerClock(askTime, Date.now, now)
  const store = createBoardStore({ view, me, present, inRoom, meeting }, viewer, clock.now, fixedTable)

  let guestId: Id | null = null
  let hasReachedServer = false
  /** The latest version for which the viewer's own state has had time to arrive too. */
  let settledVersion = view.version
  let seatAdmission: Promise<Outcome> | null = null
  let wasSeatRefused = false
  let answerJoinRequest: ((hasJoined: boolean) => void) | null = null
  const presses = createPressTracker()

  const outbox = createCommandOutbox({
    waitForPaint,
    send: server.send,
    onChange: store.setPending,
    replacementOf: lateTakeawayCommandOf,
    onRefused: ({ place, command }, refusal) => {
      store.refuse(place, lateVoteRefusalOf(command, refusal) ?? membership.handleRefusal(refusal), command)
      // The page stays, since the command's form gets its text back.
      if (isMembersOnlyRefusal(refusal)) connection.lockOut()
    },
    onSaved: syncAfterSave,
    storage: server.practice ? null : tabStorage(),
    // Not translated: a key.
    keys: () => viewerIdsOf(store.server().me, store.get().viewer).map((who) => `board ${boardId} ${who}`),
  })

  // The stream must resume from the version and the kind of view that this page was rendered with, because the server
  // process that rendered the page may be ahead of the one that serves the stream.
  const participant = me && { removedAt: me.removed ? now : null, attended: !view.notesWithheld }
  const initialViewKind = viewKind(view, { moderator: viewer.moderator, participant, checkedIn: false })

  const connection = createEventStreamConnection({
    place: formatStreamPosition({ version: view.version, kind: initialViewKind }),
    open: (since) => {
      // Canceling an event does not raise the board's version, so a resumed stream could miss such a change. A canceled
      // board therefore always asks for a snapshot.
      const whole = since === null || store.server().view.cancelled
      return server.open(whole ? null : since)
    },
    onFrame: bufferFrame,
    onState: (nextState) => {
      if (nextState !== 'live') gap.open(store.server().view)
      store.setConnectionState(nextState)
    },
    onHttpError: () => void checkAccess(),
    isUrgent: () => !isTabHidden() || store.get().underway,
  })

  const gap = createDisconnectionTracker(store.setMissed)
  const lastSeenStore = createLastSeenBoardStore(gap, {
    boardId,
    who: () => viewerIdsOf(store.server().me, store.get().viewer)[0],
    view: () => store.server().view,
  })

  const membership = createBoardAutoJoiner(server, store, () => connection.restart(true), clock.now)

  /** Asks why a stream was refused. If only a sign-in can help, stops reconnecting and leads there. */
  async function checkAccess(): Promise<void> {
    if (!(await fetchIsLockedOut()) || hasStopped) return

    connection.lockOut()
    if (outbox.list().every(({ state }) => state === 'saved')) leadToSignInUnlessTyping()
  }

  /**
   * Makes sure that a saved command shows up even if the stream won't deliver it: reconnects if this client has just
   * joined, and fetches the board if the stream is down.
   */
  function syncAfterSave(version: number): void {
    const { view, me } = store.server()
    if (!me) connection.restart(true)
    // The patch came first. If it has not settled yet, its timer drops the command.
    else if (view.version >= version) outbox.dropConfirmed(settledVersion)
    else if (store.get().connectionState !== 'live') void refetchBoard()
  }

  function settle(version: number): void {
    settledVersion = Math.max(settledVersion, version)
    outbox.dropConfirmed(version)
  }

  /** Fetches the whole board. Returns false if that fails, in which case the event stream sends a snapshot later. */
  async function refetchBoard(): Promise<boolean> {
    try {
      applyBoard(await server.read())
      hasReachedServer = true
      return true
    } catch {
      return false
    }
  }

  function applyBoard({
    me,
    kind: _kind,
    present,
    inRoom = store.get().inRoom,
    here,
    onCall,
    absent,
    now: _now,
    going: _going,
    checkedIn: _checkedIn,
    joinCode: _code,
    ...view
  }: BoardPage): void {
    store.batch(() => {
      store.applySnapshot(view)
      store.applyMe(me)
      const { away, longAway } = store.get()
      store.setPresence({ present, inRoom, away, longAway })
      store.setHere(here, onCall, absent)
    })

    settle(view.version)
  }

  let bufferedFrames: (() => void)[] = []
  const timers = new Set<ReturnType<typeof setTimeout>>()

  /** A timer that ends when the board stops. */
  function runLater(work: () => void, ms: number): void {
    const timer = setTimeout(() => {
      timers.delete(timer)
      work()
    }, ms)
    timers.add(timer)
  }

  /** Collects frames for a few ms, so that a board patch and its matching `me` frame cause only one render. */
  function bufferFrame(name: FrameName, data: string): void {
    hasReachedServer = true
    gap.recordFrame()

    bufferedFrames.push(() => applyFrame(name, JSON.parse(data)))

    // In a hidden tab, apply the frames at once: timers run late there, which would delay the alerts.
    if (isTabHidden()) flushFrames()
    else if (bufferedFrames.length === 1) runLater(() => presses.afterPress(flushFrames), frameBatchMs)
  }

  function flushFrames(): void {
    const frames = bufferedFrames
    bufferedFrames = []
    store.batch(() => {
      for (const read of frames) read()
    })

    const { version } = store.server().view
    // Drop the saved commands after a short delay, since the viewer's own state (the `me` frame) may still be coming.
    if (outbox.list().length > 0) runLater(() => settle(version), settleDelayMs)
    else settle(version)

    void membership.join()
  }

  function applyFrame(name: FrameName, frame: unknown): void {
    switch (name) {
      case 'snapshot':
        store.applySnapshot((frame as Frames['snapshot']).view)
        outbox.retryNow()
        break
      case 'patch':
        if (!store.tryApplyPatch(frame as Frames['patch'])) connection.restart(true)
        break
      case 'me':
        membership.applyMe((frame as Frames['me']).me)
        break
      case 'presence':
        store.setPresence(frame as Frames['presence'])
        // A new stream sends `presence` as the last of its initial messages, so the view is now up to date.
        gap.close(store.atTable())
        break
      case 'pulse':
        // A heartbeat also ends the disconnected period, because a stalled stream that recovers sends no new
        // `presence`.
        gap.close(store.server().view)
        clock.tick()
        store.checkUnderway()
        break
      case 'beat':
        clock.checkDrift((frame as Frames['beat']).now)
        clock.tick()
        store.checkUnderway()
        store.checkResting()
        break
      case 'bye':
        if ((frame as Frames['bye']).reason === 'signed-out') store.signOut()
    }
  }

  const onWake = (): void => {
    connection.wake()
    void clock.measure()
    outbox.retryNow()
    // Without a stream, the event's time may be outdated. The first message joins then.
    if (store.get().connectionState === 'live') void membership.join()
  }

  const visibility = watchTabVisibility(
    boardId,
    { onWake, onSleep: connection.sleep, isMeetingUnderway: store.checkUnderway },
    publicly,
  )

  function onOnline(): void {
    // A hidden tab that has closed its stream reconnects only when it becomes visible.
    if (store.get().connectionState !== 'asleep') connection.restart()
    outbox.retryNow()
  }

  /** Predicts whether the server will accept a command, taking pending phase changes into account. */
  function predictResult(command: BoardCommand): ReturnType<typeof checkCommandInBrowser> {
    const { view, me } = store.get()
    return checkCommandInBrowser({ ...view, phase: phaseAfterPendingCommands(store.get()) }, me, command, clock.now())
  }

  function commandOf(draft: CommandDraft): BoardCommand {
    const { table } = store.get()
    return { id: newId(), ...(draft.type === 'start-topic' && table && { table }), ...draft } as BoardCommand
  }

  /** Shows the confirmation for a new topic once the server has saved it. */
  async function confirmNewTopic({ id, type }: BoardCommand, outcome: Promise<Outcome>): Promise<Outcome> {
    const adds = type === 'propose' || type === 'carry-in'
    if (adds && (await outcome).ok) store.setAdded(id)
    return outcome
  }

  /** Sends a command and applies it optimistically. `place` is the key of the UI element that shows any error. */
  function run(draft: CommandDraft, place: string): Promise<Outcome> {
    const { me, viewer } = store.get()
    if (me || viewer.seat?.state !== 'named') return runOrAskToJoin(draft, place)

    // The first press admits a browser that has a seat. Presses in the meantime wait for it, so that none is lost.
    return admitSeat(viewer.seat.name).then(() =>
      store.get().me ? runAfterJoining(draft, place) : runOrAskToJoin(draft, place),
    )
  }

  function admitSeat(name: string, options?: JoinOptions): Promise<Outcome> {
    seatAdmission ??= join(name, undefined, options).finally(() => {
      seatAdmission = null
    })
    return seatAdmission
  }

  /** Joins a member or a named seat. Joining only on posting would reveal who wrote an anonymous topic. */
  async function joinOnTyping(): Promise<void> {
    const { me, viewer } = store.get()
    if (me || viewer.seat?.state !== 'named') return membership.join(true)
    if (wasSeatRefused) return

    // After a refusal, Propose tries again and says what is missing.
    const outcome = await admitSeat(viewer.seat.name, { watching: true })
    wasSeatRefused = !outcome.ok && outcome.refusal.code !== 'unreachable'
  }

  function runOrAskToJoin(draft: CommandDraft, place: string): Promise<Outcome> {
    const command = commandOf(draft)
    const verdict = predictResult(command)
    store.clearRefusal(place)
    // What this command has to say replaces the confirmation of a new topic.
    if (store.get().added && place === boardPlace) store.setAdded(null)
    if (verdict.ok) return confirmNewTopic(command, outbox.add(command, place))

    // Also for a member: the page's own `not-admitted` means that the board wants a code or an RSVP, not that they signed out.
    const mustJoin = verdict.failure.code === 'not-admitted' && !store.get().signedOut
    const { code, message } = mustJoin ? verdict.failure : membership.handleRefusal(verdict.failure)
    const refused: Outcome = { ok: false, refusal: { code, message } }
    if (mustJoin) return askToJoin(command).then((hasJoined) => (hasJoined ? runAfterJoining(draft, place) : refused))

    store.refuse(place, refused.refusal, command)
    return Promise.resolve(refused)
  }

  /** Opens the dialog that asks for a name. Resolves to whether the viewer has joined. */
  function askToJoin(command: BoardCommand): Promise<boolean> {
    answerJoinRequest?.(false)
    store.setJoinFor(command)
    return new Promise((resolve) => {
      answerJoinRequest = resolve
    })
  }

  function endJoinRequest(hasJoined: boolean): void {
    store.setJoinFor(null)
    answerJoinRequest?.(hasJoined)
    answerJoinRequest = null
  }

  /** Holds back a topic without a name: appearing together with a new participant would reveal its author. */
  async function runAfterJoining(draft: CommandDraft, place: string): Promise<Outcome> {
    if (!addsUnnamedTopic(draft, store.get().view)) return runOrAskToJoin(draft, place)

    store.refuse(place, justJoinedRefusal())
    return { ok: false, refusal: justJoinedRefusal() }
  }

  /** Joins as a guest, with a seat or with the board's code, then runs the command that prompted the user to join. */
  async function join(name: string, code?: string, options?: JoinOptions): Promise<Outcome> {
    guestId ??= newId()

    // Contact the server once before joining, to get the browser's id cookie. If the response to the join is lost,
    // the server recognizes the retry by that cookie.
    if (!hasReachedServer) await refetchBoard()

    const { member, seat } = store.get().viewer
    // A seat's name is as old as this page, so it must not replace a newer one.
    const guest = { name, ...(name === seat?.name && { keepName: true as const }) }
    const who = member ? { name: member.name, member: true as const } : guest
    const outcome = await server.join({ id: guestId, ...who, ...options, ...(code && { code }) })
    if (!outcome.ok) {
      if (outcome.refusal.code !== 'unreachable') guestId = null
      return outcome
    }

    // If the server still doesn't know us after joining, the browser has dropped the cookie.
    if ((await refetchBoard()) && !store.server().me) return { ok: false, refusal: noCookiesRefusal() }

    connection.restart(true)
    for (const [place, { code }] of Object.entries(store.get().refusals))
      if (code === 'not-admitted') store.clearRefusal(place)

    endJoinRequest(true)
    return outcome
  }

  /** Goes on as the member of a newly rendered page, then runs the command that prompted them to sign in. */
  function adoptSignIn(page: InitialBoardState): void {
    if (!page.viewer.member || store.get().viewer.member) return

    store.batch(() => {
      store.signIn(page.viewer)
      store.applySnapshot(page.view)
      store.applyMe(page.me)
    })
    connection.restart(true)

    const { me, joinFor } = store.get()
    // Join now, as on typing. Otherwise a topic without a name would be refused on its second press too.
    if (joinFor) void membership.join(true)
    if (me) endJoinRequest(true)
  }

  return {
    boardId,
    store,
    clock,
    /** True on a practice board, where nothing is saved. */
    practice: server.practice,
    /** The server's time when it rendered the page. */
    pageTime: now,
    /** The participants who didn't have the board open then. The stream only counts who is here. */
    awayAtPageTime: new Set(view.people.map(({ id }) => id).filter((id) => here && !here.includes(id))),
    run,
    /** Whether the board would accept this command now. Used before asking the user to confirm it. */
    wouldAccept: (draft: CommandDraft): boolean => predictResult(commandOf(draft)).ok,
    /** Refetches who has the board open, is on the call, or is absent. The rest of the answer may be older than the view. */
    refreshPresence: (): void =>
      void server.read().then(
        ({ here, onCall, absent }) => store.setHere(here, onCall, absent),
        () => undefined,
      ),
    joinOnTyping: (): void => void joinOnTyping(),
    join,
    adoptSignIn,
    /** Stops asking the viewer to join. The waiting command is dropped, unless they have joined. */
    endJoinPrompt: (): void => endJoinRequest(store.get().me !== null),
    /** Makes this browser's guest one participant with its seat or its member. */
    mergeGuest: (name: string): Promise<Outcome> => server.join({ id: newId(), name, keepName: true, merge: true }),
    /** Connects, and sends commands left unsent by an earlier page load. Returns a function that stops everything. */
    start(): () => void {
      hasStopped = false
      store.setPending(outbox.list(), false)
      // The stream resumes after the frames that came just before a stop.
      if (bufferedFrames.length > 0) flushFrames()
      // A practice board restarts on each page load, so there is no last-seen state to remember.
      const stopTrackingSeen = server.practice ? undefined : lastSeenStore.start()

      void clock.measure()
      connection.start()
      outbox.start()

      const stopWatchingVisibility = visibility.start()
      const stopWatchingPresses = presses.start()
      window.addEventListener('online', onOnline)
      window.addEventListener('offline', connection.handleOffline)

      return () => {
        hasStopped = true
        for (const timer of timers) clearTimeout(timer)
        timers.clear()

        stopWatchingVisibility()
        stopWatchingPresses()
        stopTrackingSeen?.()
        connection.stop()
        outbox.stop()
        window.removeEventListener('online', onOnline)
        window.removeEventListener('offline', connection.handleOffline)
      }
    },
  }
}
