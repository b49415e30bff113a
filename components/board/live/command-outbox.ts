import { isTextCommand } from '#components/board/texts/text-commands.ts'
import type { TypedText } from '#components/board/texts/text-storage.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import { boardPlace } from './places.ts'

/** Why a command was refused. The message is shown to the user. */
export type Refusal = { code: string; message: string; fields?: Record<string, string[]> }

/**
 * A command that the server's view does not include yet. `place` is where on the page a refusal is shown. `version` is
 * the board version that contains the command, once it is saved.
 */
export type PendingCommand = {
  command: BoardCommand
  place: string
  state: 'waiting' | 'sending' | 'saved'
  version: number | null
}

/** Texts and other commands are stored apart, so their order is by time. */
export type QueuedCommand = PendingCommand & { queuedAt: number }

/** Keeps the unsent commands for the next page. It gets no texts: those come from `followTexts`. */
export type CommandStorage = { load(): QueuedCommand[]; save(unsent: readonly QueuedCommand[]): void }

/** The result of one send attempt. `again` means retry with the same id, after `afterMs` or the default backoff. */
export type SendResult =
  { kind: 'saved'; version: number } | { kind: 'refused'; refusal: Refusal } | { kind: 'again'; afterMs: number | null }

export type Outcome = { ok: true } | { ok: false; refusal: Refusal }

export type OutboxOptions = {
  /** Resolves after the next paint, or on `stop`. The outbox waits, so that sending doesn't delay the optimistic update. */
  waitForPaint(stop: AbortSignal): Promise<void>
  send(command: BoardCommand): Promise<SendResult>
  /** Called when the queue changes. `stuck` is true if the last send attempt failed. */
  onChange(pending: readonly PendingCommand[], stuck: boolean): void
  onRefused(pending: PendingCommand, refusal: Refusal): void
  /** `version` is the board version that contains the command. */
  onSaved(version: number, command: BoardCommand): void
  storage: CommandStorage | null
}

export type CommandOutbox = ReturnType<typeof createCommandOutbox>

const maxBackoffMs = 15_000

/** Sends commands one at a time, in order, and retries each with the same id until it is saved or refused. */
export function createCommandOutbox(port: OutboxOptions) {
  const stored = port.storage?.load() ?? []
  let pending = stored.map((item): QueuedCommand => ({ ...item, state: 'waiting' }))
  let running = false
  let stopped = true
  let stopping = new AbortController()
  let stuck = false
  let tries = 0
  let wake: (() => void) | null = null
  const waiting = new Map<Id, (outcome: Outcome) => void>()

  function setQueue(next: QueuedCommand[]): void {
    pending = next
    port.storage?.save(pending.filter(({ command, state }) => state !== 'saved' && !isTextCommand(command)))
    port.onChange(pending, stuck)
  }

  function setCommandState(id: Id, state: PendingCommand['state'], version: number | null = null): void {
    setQueue(pending.map((item) => (item.command.id === id ? { ...item, state, version } : item)))
  }

  function resolveCommand(item: PendingCommand, outcome: Outcome): void {
    waiting.get(item.command.id)?.(outcome)
    waiting.delete(item.command.id)
  }

  function refuse(item: PendingCommand, refusal: Refusal): void {
    setQueue(pending.filter((other) => other.command.id !== item.command.id))
    // The UI element that sent a command before a reload may be gone, so show its error at the top of the board.
    port.onRefused(waiting.has(item.command.id) ? item : { ...item, place: 'board' }, refusal)
    resolveCommand(item, { ok: false, refusal })
  }

  async function attemptSend(item: QueuedCommand): Promise<void> {
    await port.waitForPaint(stopping.signal)
    // After a stop, the command stays stored for the next start.
    if (stopped || !pending.includes(item)) return

    setCommandState(item.command.id, 'sending')
    const answer = await port.send(item.command)

    if (answer.kind === 'again') {
      stuck = true
      setCommandState(item.command.id, 'waiting')
      if (stopped) return

      const backoffMs = Math.min(maxBackoffMs, 500 * 2 ** tries) * (0.75 + Math.random() / 2)
      tries += 1
      await pause(answer.afterMs ?? backoffMs)
      return
    }

    tries = 0
    stuck = false

    if (answer.kind === 'refused') {
      refuse(item, answer.refusal)
      return
    }

    setCommandState(item.command.id, 'saved', answer.version)
    port.onSaved(answer.version, item.command)
    resolveCommand(item, { ok: true })
  }

  function pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => wake?.(), ms)
      wake = () => {
        clearTimeout(timer)
        wake = null
        resolve()
      }
    })
  }

  async function drainQueue(): Promise<void> {
    if (running || stopped) return

    running = true
    for (;;) {
      const next = pending.find(({ state }) => state !== 'saved')
      if (!next || stopped) break
      await attemptSend(next)
    }
    running = false
  }

  return {
    list: (): readonly PendingCommand[] => pending,
    /** Resolves when the command is saved or refused. */
    add(command: BoardCommand, place: string): Promise<Outcome> {
      const done = new Promise<Outcome>((resolve) => waiting.set(command.id, resolve))
      setQueue([...pending, { command, place, state: 'waiting', version: null, queuedAt: Date.now() }])
      void drainQueue()
      return done
    },
    /** Takes on the sent texts of other tabs and earlier pages, and lets go of those that have left the outbox there. */
    followTexts(texts: readonly TypedText[]): void {
      const textOf = ({ command }: PendingCommand) => texts.find((text) => text.command.id === command.id)
      const left = pending.filter(
        (item) => isTextCommand(item.command) && item.state !== 'saved' && !textOf(item)?.isSent,
      )
      const added = texts.filter((text) => text.isSent && !pending.some((item) => textOf(item) === text))
      if (left.length + added.length === 0) return

      for (const item of left) {
        const refusal = textOf(item)?.refusal
        resolveCommand(item, refusal ? { ok: false, refusal } : { ok: true })
      }

      const queue = [...pending.filter((item) => !left.includes(item)), ...added.map(queuedCommandOf)]
      setQueue(queue.toSorted((a, b) => a.queuedAt - b.queuedAt))
      void drainQueue()
    },
    /** Removes the commands that the server's view already includes at this version. */
    dropConfirmed(version: number): void {
      const left = pending.filter((item) => item.version === null || item.version > version)
      if (left.length < pending.length) setQueue(left)
    },
    /** Starts sending, including commands left unsent by an earlier page load. */
    start(): void {
      stopped = false
      void drainQueue()
    },
    /** Skips the backoff and retries now. Call when the connection is back. */
    retryNow(): void {
      tries = 0
      wake?.()
    },
    stop(): void {
      stopped = true
      stopping.abort()
      stopping = new AbortController()
      wake?.()
    },
  }
}

function queuedCommandOf({ command, field, at }: TypedText): QueuedCommand {
  return { command, place: field ?? boardPlace, state: 'waiting', version: null, queuedAt: at }
}
