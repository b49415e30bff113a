import { boardCommand } from '#domains/board/model/schema'
import type { Board, Meeting } from '#domains/board/model/state'
import type { Sources } from '#domains/board/rules/carry-over'
import { readBoard, type StoredBoard } from '#domains/board/store/read'
import { type CommandLogEntry, saveBoard } from '#domains/board/store/write'
import { CommandBatch } from '#domains/board/write/command-batch'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { minuteMs } from '#lib/time/lengths'

export type Member = { id: string; name: string; moderates?: boolean }

/** Sends a regular board command as a sample person, and returns its id. Throws if the board refuses it. */
export function runCommandAs(
  batch: CommandBatch,
  { id: personId, name, moderates = false }: Member,
  command: object,
): string {
  const id = newId()
  const who = { personId, name, nameHidden: false, organizer: false, moderator: moderates, going: true }
  const done = batch.command(boardCommand.parse({ id, ...command }), who, { sessionId: null, guest: null })
  if (!done.ok) throw new Error(`The board refused a command of the sample data: ${done.failure.code}`)
  return id
}

/** A new board with a simulated clock, so that a past meeting can be run in memory and saved in one step. */
export class SimulatedBoard {
  readonly #id: string
  readonly #meeting: Meeting
  readonly #before: Board
  readonly #entries: CommandLogEntry[] = []
  #board: Board
  #now: number
  #sources: Sources = new Map()

  /** Creates the board for a sample event whose transaction has not committed yet. */
  static async open(tx: Tx, eventId: string, at: Date): Promise<SimulatedBoard> {
    await createBoardIfMissing(tx, eventId, true)
    const found = await readBoard(tx, eventId)
    if (!found) throw new Error('A sample event got no board.')
    return new SimulatedBoard(eventId, found, at.getTime())
  }

  private constructor(id: string, { board, meeting }: StoredBoard, now: number) {
    this.#meeting = meeting
    this.#id = id
    this.#before = board
    // Override the site's board settings, which could refuse the sample's commands.
    const settings = { ...board.settings, votesEach: 3, selfVotes: true, admission: 'guests' as const }
    this.#board = { ...board, settings, lastAt: now }
    this.#now = now
  }

  /** Sets the topics of earlier boards that the simulated meeting can carry over to this board. */
  setCarrySources(sources: Sources): void {
    this.#sources = sources
  }

  wait(minutes: number): void {
    this.#now += minutes * minuteMs
  }

  /** Runs a command like `runCommandAs`, at the simulated time. */
  run(member: Member, command: object): string {
    const batch = new CommandBatch(
      this.#id,
      { board: this.#board, status: 'published', now: this.#now, meeting: this.#meeting },
      new Map(),
    )
    batch.setSources(this.#sources)
    const id = runCommandAs(batch, member, command)
    this.#board = batch.board
    this.#entries.push(...batch.entries)
    return id
  }

  /** Saves the board without the jobs and emails that a real meeting triggers. */
  save(tx: Tx): Promise<void> {
    return saveBoard(tx, this.#id, this.#before, this.#board, this.#entries)
  }
}
