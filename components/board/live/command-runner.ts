import { commandToSend, isTextCommand } from '#components/board/texts/text-commands.ts'
import type { TextKeeper } from '#components/board/texts/text-keeper.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import { checkCommandInBrowser } from '#domains/board/view/optimistic-updates'
import { newId } from '#lib/ids'
import { type AutoJoiner, addsUnnamedTopic, justJoinedRefusal } from './auto-join.ts'
import type { CommandOutbox, Outcome } from './command-outbox.ts'
import type { JoinRequest } from './join-request.ts'
import type { ManualJoiner } from './manual-join.ts'
import { phaseAfterPendingCommands } from './phase-after-pending-commands.ts'
import { boardPlace } from './places.ts'
import type { BoardClock } from './server-clock.ts'
import type { BoardStore } from './store.ts'

/** The offer of the event's reading. Its proposal has an id from the server, and was never typed. */
export const readingPlace = 'reading'

type WithoutId<C> = C extends unknown ? Omit<C, 'id'> : never

export type CommandDraft = WithoutId<BoardCommand>

type Options = {
  store: BoardStore
  clock: BoardClock
  outbox: CommandOutbox
  texts: TextKeeper
  autoJoiner: AutoJoiner
  manualJoiner: ManualJoiner
  joinRequest: JoinRequest
}

/** For a text that was sent or changed since the press. No page shows it. */
const movedOn: Outcome = { ok: false, refusal: { code: 'moved-on', message: '' } }

/** Takes a command from a press to the outbox. It is checked first, and waits if the viewer has to join. */
export function createCommandRunner(options: Options) {
  const { store, clock, outbox, texts, autoJoiner, manualJoiner, joinRequest } = options

  /** Sends a command and applies it optimistically. `place` is the key of the UI element that shows any error. */
  function run(draft: CommandDraft, place: string): Promise<Outcome> {
    const { me, viewer } = store.get()
    if (me || viewer.seat?.state !== 'named') return runOrAskToJoin(draft, place)

    // The first press admits a browser that has a seat. Presses in the meantime wait for it, so that none is lost.
    return manualJoiner
      .admitSeat(viewer.seat.name)
      .then(() => (store.get().me ? runAfterJoining(draft, place) : runOrAskToJoin(draft, place)))
  }

  function runOrAskToJoin(draft: CommandDraft, place: string): Promise<Outcome> {
    const command = commandOf(draft)
    const isTypedText = isTextCommand(command) && 'id' in draft && place !== readingPlace
    if (isTypedText && !texts.isUnsent(command.id)) {
      texts.refresh()
      return Promise.resolve(movedOn)
    }

    const verdict = predictResult(command)
    store.clearRefusal(place)
    // What this command has to say replaces the confirmation of a new topic.
    if (store.get().added && place === boardPlace) store.setAdded(null)
    if (verdict.ok) return confirmNewTopic(command, enqueue(command, place))

    // Also for a member: the page's own `not-admitted` means that the board wants a code or an RSVP, not that they signed out.
    const mustJoin = verdict.failure.code === 'not-admitted' && !store.get().signedOut
    const { code, message } = mustJoin ? verdict.failure : autoJoiner.handleRefusal(verdict.failure)
    const refused: Outcome = { ok: false, refusal: { code, message } }
    if (mustJoin)
      return joinRequest.ask(command).then((hasJoined) => (hasJoined ? runAfterJoining(draft, place) : refused))

    store.refuse(place, refused.refusal, command)
    return Promise.resolve(refused)
  }

  function enqueue(command: BoardCommand, place: string): Promise<Outcome> {
    const outcome = outbox.add(command, place)
    if (isTextCommand(command)) texts.markSent(command)
    return outcome
  }

  /** Holds back a topic without a name: appearing together with a new participant would reveal its author. */
  async function runAfterJoining(draft: CommandDraft, place: string): Promise<Outcome> {
    if (!addsUnnamedTopic(draft, store.get().view)) return runOrAskToJoin(draft, place)

    store.refuse(place, justJoinedRefusal())
    return { ok: false, refusal: justJoinedRefusal() }
  }

  function commandOf(draft: CommandDraft): BoardCommand {
    const { table } = store.get()
    return { id: newId(), ...(draft.type === 'start-topic' && table && { table }), ...draft } as BoardCommand
  }

  /** Predicts whether the server will accept a command, taking pending phase changes into account. */
  function predictResult(command: BoardCommand): ReturnType<typeof checkCommandInBrowser> {
    const { view, me } = store.get()
    return checkCommandInBrowser({ ...view, phase: phaseAfterPendingCommands(store.get()) }, me, command, clock.now())
  }

  /** Shows the confirmation for a new topic once the server has saved it. */
  async function confirmNewTopic({ id, type }: BoardCommand, outcome: Promise<Outcome>): Promise<Outcome> {
    const adds = type === 'propose' || type === 'carry-in'
    if (adds && (await outcome).ok) store.setAdded(id)
    return outcome
  }

  return {
    run,
    /** Runs the command of one of the viewer's `texts`. */
    sendText(id: Id, place: string): Promise<Outcome> {
      const text = store.get().texts.find(({ command }) => command.id === id)
      return text ? run(commandToSend(text.command), place) : Promise.resolve(movedOn)
    },
    /** Whether the board would accept this command now. Used before asking the user to confirm it. */
    wouldAccept: (draft: CommandDraft): boolean => predictResult(commandOf(draft)).ok,
  }
}
