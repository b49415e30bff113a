import { serverNow } from '#domains/board/context/server-time'
import { hasPublicEarlyVotes } from '#domains/board/decide/hidden-votes'
import type { Board, Deputy, Id, Instant, Meeting } from '#domains/board/model/state'
import { type NextTimer, nextTimer, nextTimers } from '#domains/board/view/next-timer'
import { signWithSiteKey } from '#lib/auth/site-key'
import { log } from '#lib/log'
import type { Result } from '#lib/result'
import type { DueCommand } from './board-change-request.ts'
import { boardQueues } from './command-queue.ts'

/** How long after its due time a timer fires, in ms, so that the database's clock has passed that time too. */
const slackMs = 5
const retryMs = 1_000
const longestWaitMs = 2 ** 31 - 1

export type ScheduledCommand = { at: Instant; command: DueCommand }

/**
 * A timer's command. Its id is a hash of the timer, so that it runs once even if several processes send it. The hash is
 * keyed with the site's secret, so that no client can predict the id and use it first.
 */
export function timerCommandOf(boardId: Id, due: NextTimer): ScheduledCommand {
  const { at } = due
  const id = deterministicId(due.type, boardId, due.type === 'time-up' ? due.timeboxId : due.roundId, at)
  switch (due.type) {
    case 'time-up':
      return { at, command: { type: due.type, id, timeboxId: due.timeboxId, endsAt: at } }
    case 'round-up':
      return { at, command: { type: due.type, id, roundId: due.roundId, endsAt: at } }
    case 'outcome-due':
      return { at, command: { type: due.type, id, roundId: due.roundId, actsAt: at } }
  }
}

function deterministicId(type: string, boardId: Id, about: Id, at: Instant): Id {
  const hash = signWithSiteKey(type, boardId, about, String(at)).toString('hex')
  // Formats the hash as a version 8 UUID, the version for custom ids (RFC 9562).
  return `${hash.slice(0, 8)}-${hash.slice(8, 12)}-8${hash.slice(13, 16)}-a${hash.slice(17, 20)}-${hash.slice(20, 32)}`
}

/** Sends the timer commands of all tables that are due at `now` together, so that they share a batch. */
function sendDueTimerCommands(boardId: Id, board: Board, now: Instant): Promise<Result<unknown>[]> {
  const dues = nextTimers(board).filter(({ at }) => at <= now)
  const push = (due: NextTimer) =>
    boardQueues().push(boardId, { type: 'due', command: timerCommandOf(boardId, due).command })
  return Promise.all(dues.map(push))
}

/** Sends the timer commands that are due at `now`, the database's time. Returns whether there were any. */
export async function runDueTimers(boardId: Id, board: Board, now: Instant): Promise<boolean> {
  return (await sendDueTimerCommands(boardId, board, now)).length > 0
}

/**
 * Once the meeting has started, hides the vote counts that were public before it, even if no participant sends a
 * command. The counts stay public if no one opens the board during the meeting. Returns whether it sent the command.
 */
export async function hideEarlyVotesIfDue(boardId: Id, board: Board, { startsAt, endsAt }: Meeting): Promise<boolean> {
  const now = serverNow()
  if (!hasPublicEarlyVotes(board) || now < Date.parse(startsAt) || now >= Date.parse(endsAt)) return false
  const id = deterministicId('meeting-started', boardId, String(board.version), Date.parse(startsAt))
  await boardQueues().push(boardId, { type: 'due', command: { type: 'meeting-started', id } })
  return true
}

/**
 * Sets a timer that sends the next timer command, and retries until the database's clock has reached its time. Returns
 * a function that cancels the timer. Call this again for each new state of the board.
 */
export function scheduleNextTimer(boardId: Id, board: Board): () => void {
  const due = nextTimer(board)
  if (!due) return () => undefined
  let timer: NodeJS.Timeout
  let disarmed = false
  const arm = (ms: number) => {
    timer = setTimeout(() => void fire(), Math.min(Math.max(0, ms), longestWaitMs))
  }
  const fire = async () => {
    // Only the earliest timer's command is retried here. Once it succeeds, the new board state schedules the others.
    const [result] = await sendDueTimerCommands(boardId, board, Math.max(due.at, serverNow())).catch(
      (error: unknown) => {
        log().warn({ err: error, boardId }, 'could not run what is due on a board, trying again')
        return []
      },
    )
    if (disarmed || result?.ok) return
    if (result && result.failure.code !== 'not-time-yet' && result.failure.kind !== 'overloaded') return
    arm(Math.max(due.at - serverNow() + slackMs, result?.failure.code === 'not-time-yet' ? 20 : retryMs))
  }
  arm(due.at - serverNow() + slackMs)
  return () => {
    disarmed = true
    clearTimeout(timer)
  }
}

/** Ends the acting moderator's role once a real moderator connects. After a failure, the next to connect retries. */
export function endActingModeratorRole(boardId: Id, { id: deputyId, at }: Deputy): void {
  const id = deterministicId('moderator-back', boardId, deputyId, at)
  boardQueues()
    .push(boardId, { type: 'due', command: { type: 'moderator-back', id, deputyId, at } })
    .catch((error: unknown) => log().warn({ err: error, boardId }, 'could not end the role of a deputy'))
}
