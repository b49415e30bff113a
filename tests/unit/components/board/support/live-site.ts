import type { BoardServer } from '#components/board/live/board-api-client.ts'
import type { Outcome, SendResult } from '#components/board/live/command-outbox.ts'
import type { EventStream } from '#components/board/live/event-stream-connection.ts'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import type { Viewer } from '#components/board/live/store.ts'
import { applyEvents, type BoardActor, decide } from '#domains/board/decide/decide'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Meeting } from '#domains/board/model/state'
import { viewKind } from '#domains/board/rules/policy'
import { countedIdsForThumbVote } from '#domains/board/rules/thumb-vote'
import { nextTimer } from '#domains/board/view/next-timer'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { by, type CommandDraft, command, site } from '#tests/unit/board/boards'
import { pass } from './pass.ts'

type Listeners = Map<string, Parameters<EventStream['addEventListener']>[1]>

export const refusalWords = 'That didn’t work.'

/** The server of one board, with the real rules, as one browser meets it. */
export class LiveSite {
  board: Board
  /** The participant whom the browser's cookies name. Mo moderates. */
  who: string | null
  viewer: Viewer
  /** While this is true, the browser's commands are lost. */
  isOffline = false
  /** The types of the commands that the browser has sent. */
  readonly received: string[] = []
  readonly #meeting: Meeting
  readonly #streams = new Set<Listeners>()
  #held: { commands?: Promise<void>; answers?: Promise<void> } = {}
  #refusesNext = false

  constructor(board: Board, who: string | null, viewer: Viewer, meeting: Meeting) {
    this.board = board
    this.who = who
    this.viewer = viewer
    this.#meeting = meeting
  }

  /** The notes and takeaways that are saved, each as `topic: text`. */
  get lines(): string[] {
    return viewBoard(this.board, 'moderator').lines.map(({ topicId, text }) => `${topicId}: ${text}`)
  }

  /** The saved answers to “What’s your takeaway?” */
  get takeaways(): string[] {
    return viewBoard(this.board, 'moderator').closing?.map(({ text }) => text) ?? []
  }

  /** Someone else acts. Returns the command's id once the page shows it. */
  async act(who: string, draft: CommandDraft): Promise<string> {
    const id = draft.id ?? newId()
    const outcome = this.#run(this.#actor(who), { ...draft, id })
    if (!outcome.ok) throw new Error(`${draft.type} was refused: ${outcome.refusal.code}`)

    await pass()
    return id
  }

  moderate(draft: CommandDraft): Promise<string> {
    return this.act('mo', draft)
  }

  /** Holds back the browser's commands, or only their answers. Returns a function that lets them through. */
  hold(what: 'commands' | 'answers'): () => Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#held = { [what]: promise }
    return () => pass(resolve)
  }

  refuseNextCommand(): void {
    this.#refusesNext = true
  }

  /** What the server renders. */
  page(): InitialBoardState {
    return { boardId: 'board', now: Date.now(), viewer: this.viewer, meeting: this.#meeting, ...this.#seen() }
  }

  serve = (): BoardServer => ({
    practice: false,
    send: (sent) => this.#answer(sent),
    join: async (guest) => this.#join(guest),
    read: async () => {
      const { view, ...rest } = this.#seen()
      const here = [...this.board.participants.keys()]
      return { ...view, ...rest, kind: 'public', here, now: Date.now(), checkedIn: false, going: false, joinCode: null }
    },
    time: async () => Date.now(),
    open: () => {
      const listeners: Listeners = new Map()
      this.#streams.add(listeners)
      setTimeout(() => this.#tellPage())
      return {
        addEventListener: (name, listener) => listeners.set(name, listener),
        close: () => this.#streams.delete(listeners),
      }
    },
  })

  #actor(who: string): BoardActor {
    return { ...by(who), meeting: this.#meeting }
  }

  #seen() {
    const moderator = this.who === 'mo'
    const participant = this.board.participants.get(this.who ?? '') ?? null
    const view = viewBoard(this.board, viewKind(this.board, { moderator, participant, checkedIn: false }))
    const own = privateViewOfParticipant(this.board, this.who ?? '', moderator)
    // Someone who is known only by their seat acts as a guest.
    const me = own && this.viewer.seat ? { ...own, guest: true } : own
    return { view, me, present: this.board.participants.size }
  }

  #tellPage(): void {
    const { view, me, present } = this.#seen()
    const frames = { snapshot: { view }, me: { version: view.version, me }, presence: { present, away: false } }

    for (const listeners of [...this.#streams])
      for (const [name, frame] of Object.entries(frames)) listeners.get(name)?.({ data: JSON.stringify(frame) })
  }

  #run(actor: BoardActor, draft: CommandDraft): Outcome {
    const decided = decide(this.board, command(this.board, draft), actor, Date.now())
    if (!decided.ok) return { ok: false, refusal: { code: decided.failure.code, message: decided.failure.message } }

    this.board = applyEvents(this.board, decided.value, Date.now())
    this.#tellPage()
    if (draft.type === 'end-timebox') this.#openThumbVote()
    return { ok: true }
  }

  #openThumbVote(): void {
    const timer = nextTimer(this.board)
    if (timer?.type !== 'time-up') return

    const countedIds = countedIdsForThumbVote(this.board, timer.timeboxId, [...this.board.participants.keys()])
    this.#run(site, { type: 'time-up', timeboxId: timer.timeboxId, endsAt: timer.at, countedIds })
  }

  async #answer(sent: BoardCommand): Promise<SendResult> {
    if (this.isOffline) return { kind: 'again', afterMs: null }

    this.received.push(sent.type)
    await this.#held.commands

    const outcome: Outcome = this.#refusesNext
      ? { ok: false, refusal: { code: 'invalid', message: refusalWords } }
      : this.#run(this.#actor(this.who ?? ''), sent)
    this.#refusesNext = false
    const { version } = this.board

    await this.#held.answers
    return outcome.ok ? { kind: 'saved', version } : { kind: 'refused', refusal: outcome.refusal }
  }

  #join({ id, name }: { id: string; name: string }): Outcome {
    if (this.who) return { ok: true }

    const outcome = this.#run(site, { type: 'join', participantId: id, personId: this.viewer.member?.id ?? null, name })
    if (!outcome.ok) return outcome

    this.who = id
    return this.#run(site, { type: 'attend', participantId: id, occasion: 'meeting' })
  }
}
