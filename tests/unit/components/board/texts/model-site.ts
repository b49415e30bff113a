import type { BoardServer } from '#components/board/live/board-api-client.ts'
import type { SendResult } from '#components/board/live/command-outbox.ts'
import type { EventStream } from '#components/board/live/event-stream-connection.ts'
import type { InitialBoardState } from '#components/board/live/live-board.ts'
import { applyEvents, decide } from '#domains/board/decide/decide'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { act, attended, by, type CommandDraft, command, eventTomorrow, withTopics } from '#tests/unit/board/boards'

/** Without a connection, a page that was loaded before stays as it is. */
export type Network = 'online' | 'loses-requests' | 'loses-answers'

type Listeners = Map<string, Parameters<EventStream['addEventListener']>[1]>

export const topicTitles: Record<string, string> = { tea: 'Tea', naps: 'Naps', cups: 'Cups', milk: 'Milk' }

/** A site with one board, which runs the real rules. `who` is the guest `ana` or the member `bo`. */
export class ModelSite {
  board: Board = attended(withTopics())
  network: Network = 'online'
  hasSession = true
  startOverCount = 0
  /** What the person's browser got saved, and how often the board had started over by then. */
  readonly saved: { command: BoardCommand; startOverCount: number; version: number }[] = []
  readonly who: 'ana' | 'bo'
  readonly #streams = new Set<Listeners>()

  constructor(who: 'ana' | 'bo') {
    this.who = who
    for (const id of ['cups', 'milk'])
      this.board = act(this.board, by(who), { type: 'propose', id, title: topicTitles[id] ?? '', details: '' })
  }

  /** Returns whether the board allowed it. */
  moderate(draft: CommandDraft): boolean {
    const moderator = { ...by('mo'), meeting: eventTomorrow }
    const decided = decide(this.board, command(this.board, { ...draft, id: newId() }), moderator, Date.now())
    if (!decided.ok) return false

    this.board = applyEvents(this.board, decided.value, Date.now())
    if (draft.type === 'start-over') {
      this.startOverCount += 1
      this.board = attended(this.board)
    }
    this.tellPages()
    return true
  }

  /** What the server renders. */
  page(): InitialBoardState {
    const member = this.who === 'bo' && this.hasSession ? { id: 'person-bo', name: 'Bo' } : null
    const viewer = { member, moderator: false, going: true }
    return { boardId: 'board', now: Date.now(), present: 3, viewer, ...this.#seen() }
  }

  tellPages(): void {
    if (this.network !== 'online') return

    const { view, me } = this.#seen()
    for (const listeners of [...this.#streams]) {
      listeners.get('snapshot')?.({ data: JSON.stringify({ view }) })
      listeners.get('me')?.({ data: JSON.stringify({ version: view.version, me }) })
    }
  }

  serve = (): BoardServer => ({
    practice: false,
    send: async (sent) => {
      const lost = { kind: 'again', afterMs: 2_000 } as const
      if (this.network === 'loses-requests') return lost

      const answer = this.#answer(JSON.parse(JSON.stringify(sent)))
      this.tellPages()
      return this.network === 'loses-answers' ? lost : answer
    },
    join: async () => ({ ok: true }),
    read: () => Promise.reject(new Error('Only the stream tells the board.')),
    time: async () => Date.now(),
    open: () => {
      const listeners: Listeners = new Map()
      this.#streams.add(listeners)
      setTimeout(() => this.tellPages())
      return {
        addEventListener: (name, listener) => listeners.set(name, listener),
        close: () => this.#streams.delete(listeners),
      }
    },
  })

  #seen() {
    const me = this.hasSession ? privateViewOfParticipant(this.board, this.who, false) : null
    return { view: viewBoard(this.board, me ? 'participant' : 'public'), me }
  }

  #answer(sent: BoardCommand): SendResult {
    const refuse = (code: string) => ({ kind: 'refused', refusal: { code, message: `Refused: ${code}.` } }) as const
    if (!this.hasSession) return refuse('signed-out')

    const earlier = this.saved.find(({ command }) => command.id === sent.id)
    const isRepeat = JSON.stringify(earlier?.command) === JSON.stringify(sent)
    if (earlier) return isRepeat ? { kind: 'saved', version: earlier.version } : refuse('id-reused')

    const decided = decide(this.board, sent, by(this.who), Date.now())
    if (!decided.ok) return refuse(decided.failure.code)

    this.board = applyEvents(this.board, decided.value, Date.now())
    this.saved.push({ command: sent, startOverCount: this.startOverCount, version: this.board.version })
    return { kind: 'saved', version: this.board.version }
  }
}
