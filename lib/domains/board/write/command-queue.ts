import type { Board, Id } from '#domains/board/model/state'
import { type Answer, readEventStatus } from '#domains/board/store/read'
import { boardDb, db, transaction } from '#lib/db/client'
import { Batcher } from '#lib/db/transaction-batcher'
import { fail, type Result } from '#lib/result'
import { singleton } from '#lib/singleton'
import { t } from '#lib/translation/t'
import { refuseNoSuchBoard } from './access-refusals.ts'
import { type BoardRequest, requestIdOf } from './board-change-request.ts'
import { publishBoardChange } from './change-listeners.ts'
import { CommandRateLimiter } from './rate-limit.ts'
import { type BatchResult, runCommandBatch } from './run-batch.ts'

/** `batchSize`: the most commands in one transaction. `maxWaiting`: the most that may be queued for one board. */
const batchSize = 64
const maxWaiting = 2_000
/** How many ids of accepted commands each queue caches, to recognize retries without a query. */
const maxCachedIds = 4_096
/** How long the last state of an idle board is cached, in ms. */
const idleCacheMs = 60_000

/** Decides one board's requests in this process in batches: one transaction each, with the board locked. */
class BoardQueue {
  #cached: Board | null = null
  readonly #acceptedIds = new Set<Id>()
  readonly #boardId: Id
  readonly #onCommit: (boardId: Id, board: Board) => void
  readonly #batches: Batcher<BoardRequest, Result<Answer>>
  #idle: NodeJS.Timeout | undefined

  constructor(boardId: Id, onCommit: (boardId: Id, board: Board) => void, onIdle: () => void) {
    this.#boardId = boardId
    this.#onCommit = onCommit
    this.#batches = new Batcher({
      size: batchSize,
      work: (requests) => this.#commit(requests),
      onIdle: () => {
        this.#idle = setTimeout(onIdle, idleCacheMs).unref()
      },
    })
  }

  /** Whether this process has accepted this command recently. */
  hasAccepted(request: BoardRequest): boolean {
    return this.#acceptedIds.has(requestIdOf(request) ?? '')
  }

  push(request: BoardRequest): Promise<Result<Answer>> {
    if (this.#batches.waiting >= maxWaiting)
      return Promise.resolve(
        fail('overloaded', 'board-overloaded', t('This board has more to do than it can. Please try again.'), {
          retryAfter: 1,
        }),
      )

    clearTimeout(this.#idle)
    return this.#batches.push(request)
  }

  async #commit(requests: BoardRequest[]): Promise<Result<Answer>[]> {
    const cached = this.#cached
    // The cached board is cleared first, since its state is unknown if the transaction fails.
    this.#cached = null

    const { answers, board } = await transaction<BatchResult>(
      (tx) => runCommandBatch(tx, this.#boardId, requests, cached),
      boardDb(),
    )
    this.#cached = board

    for (const [index, request] of requests.entries())
      if (answers[index]?.ok) this.#rememberAcceptedId(requestIdOf(request))

    if (board !== null && board.version !== cached?.version) this.#onCommit(this.#boardId, board)
    return answers
  }

  #rememberAcceptedId(id: Id | null): void {
    if (id !== null) this.#acceptedIds.add(id)
    if (this.#acceptedIds.size <= maxCachedIds) return

    const [oldest = ''] = this.#acceptedIds
    this.#acceptedIds.delete(oldest)
  }
}

export class BoardQueues {
  readonly #queues = new Map<Id, BoardQueue>()
  readonly #rateLimiter = new CommandRateLimiter()
  readonly #onCommit: (boardId: Id, board: Board) => void

  /** @param onCommit - called with each state that this process commits */
  constructor(onCommit: (boardId: Id, board: Board) => void) {
    this.#onCommit = onCommit
  }

  /**
   * Adds a request to its board's queue. Resolves after the commit with the answer or a refusal. Rejects if it could
   * not be decided; the client may then send the same command again. Clients that send too fast are refused.
   */
  async push(boardId: Id, request: BoardRequest): Promise<Result<Answer>> {
    const admitted = await this.#rateLimiter.admit(
      boardId,
      request,
      this.#queues.get(boardId)?.hasAccepted(request) ?? false,
    )
    if (!admitted.ok) return admitted

    // Clients can send any board id. Check that its event exists, so that a made-up id gets no queue. Anyone can send
    // a join, so only commands, which need a signed cookie, use the boards' connections and never wait for pages.
    const database = request.type === 'join' ? db() : boardDb()
    const exists = this.#queues.has(boardId) || (await readEventStatus(database, boardId)) !== null
    return exists ? this.#queue(boardId).push(request) : refuseNoSuchBoard()
  }

  #queue(boardId: Id): BoardQueue {
    const known = this.#queues.get(boardId)
    if (known) return known

    const queue = new BoardQueue(boardId, this.#onCommit, () => this.#queues.delete(boardId))
    this.#queues.set(boardId, queue)
    return queue
  }
}

const queues = singleton<BoardQueues>('board-queues')

export function boardQueues(): BoardQueues {
  queues.value ??= new BoardQueues(publishBoardChange)
  return queues.value
}
