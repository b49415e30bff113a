import type { LoggedEvent } from '#domains/board/model/board-events'
import { diffMaps } from '#domains/board/model/immutable-maps'
import { type Board, type Id, type Participant, votingHasEnded } from '#domains/board/model/state'
import { lockEarlierTopics } from '#domains/board/store/carry-over'
import { type Identity, readIdentities } from '#domains/board/store/identities'
import {
  type AcceptedCommand,
  type Answer,
  lockBoard,
  readAcceptedCommands,
  readBoard,
  readEventModerators,
  readModeratorAwayMs,
  readQuorumParticipants,
  tryLockBoard,
} from '#domains/board/store/read'
import { readTakenLineIds, saveTakenBackTexts } from '#domains/board/store/taken-back'
import { type CommandLogEntry, saveBoard } from '#domains/board/store/write'
import { lockEvent } from '#domains/events/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { recordAuditEntry } from '#lib/auth/audit-log'
import type { Tx } from '#lib/db/client'
import { enqueueJob } from '#lib/jobs/queue'
import type { Result } from '#lib/result'
import { refuseNoSuchBoard } from './access-refusals.ts'
import { type BoardRequest, earlierTopicRefsOf, needsEventLock, requestIdOf } from './board-change-request.ts'
import { updateCanceledVoters } from './canceled-voters.ts'
import { CommandBatch, type LockedBoard } from './command-batch.ts'
import { lookupIdsOf, namedIdentityOf } from './identity-of-claim.ts'
import { participantsConnectedLocally } from './presence-tracker.ts'
import { clearRehearsalNotes } from './rehearsal-notes.ts'

export type BatchResult = { answers: Result<Answer>[]; board: Board | null }

/** Locks the board, decides all requests in memory and saves once. Uses the `cached` board if it is still current. */
export async function runCommandBatch(
  tx: Tx,
  boardId: Id,
  requests: readonly BoardRequest[],
  cached: Board | null,
): Promise<BatchResult> {
  const senderIds = [
    ...new Set(requests.flatMap((request) => (request.type === 'due' ? [] : lookupIdsOf(request.claim)))),
  ]
  const commandIds = [...new Set(requests.flatMap((request) => requestIdOf(request) ?? []))]
  const hasCommand = (type: string) =>
    requests.some((request) => request.type === 'command' && request.command.type === type)

  if (requests.some(needsEventLock)) await lockEvent(tx, boardId)

  // Only an organizer may create a draft event's board, and a missing board must be created before it can be locked. So
  // this one role check runs before the lock; all others run with or after it.
  const isSentByOrganizer = async () =>
    [...(await readIdentities(tx, boardId, senderIds)).values()].some(({ organizer }) => organizer)
  const found = await lockAndReadBoard(tx, boardId, cached, { commandIds, senderIds }, isSentByOrganizer)
  if (!found) return { answers: requests.map(refuseNoSuchBoard), board: null }

  const timeUp = requests.some((request) => request.type === 'due' && request.command.type === 'time-up')
  const batch = new CommandBatch(boardId, found, found.known, {
    ...(timeUp && { room: await readQuorumParticipants(tx, boardId, participantsConnectedLocally(boardId)) }),
    ...(hasCommand('take-over') && { awayMs: await readModeratorAwayMs(tx, boardId) }),
    ...(hasCommand('remove-participant') && { office: await readEventModerators(tx, boardId) }),
    ...(['set-takeaway', 'edit-line'].some(hasCommand) && { takenLineIds: await readTakenLineIds(tx, boardId) }),
  })

  const refs = earlierTopicRefsOf(requests, found.board)
  if (refs.length > 0) batch.setSources(await lockEarlierTopics(tx, boardId, refs))

  const answers = requests.map((request) =>
    batch.decideRequest(request, request.type === 'due' ? null : namedIdentityOf(request.claim, found.people)),
  )

  await saveCommandBatch(tx, boardId, batch)
  return { answers, board: batch.board }
}

/**
 * Locks the board, runs `work` and saves. Null if there is no board. The caller must first lock the Person and Event
 * rows (rule 1 in docs/architecture.md). `commandIds` are the commands that `work` may send, so that retries are recognized.
 */
export async function runCommandsOnLockedBoard<T>(
  tx: Tx,
  boardId: Id,
  commandIds: readonly Id[],
  work: (batch: CommandBatch) => Promise<T> | T,
  { notAfter = Infinity } = {},
): Promise<T | null> {
  const found = await lockAndReadBoard(tx, boardId, null, { commandIds, senderIds: [] }, async () => false)
  if (!found) return null

  const batch = new CommandBatch(boardId, { ...found, now: Math.min(found.now, notAfter) }, found.known)
  const done = await work(batch)

  await saveCommandBatch(tx, boardId, batch)
  return done
}

/** `known` has the commands that were accepted before, and `people` the senders whose session or seat is valid. */
type BoardAndSenders = LockedBoard & { known: ReadonlyMap<Id, AcceptedCommand>; people: ReadonlyMap<Id, Identity> }

/** Locks and reads a board, or creates it. `senderIds` are those of sessions and seats. */
async function lockAndReadBoard(
  tx: Tx,
  boardId: Id,
  cached: Board | null,
  { commandIds, senderIds }: { commandIds: readonly Id[]; senderIds: readonly Id[] },
  isSentByOrganizer: () => Promise<boolean>,
): Promise<BoardAndSenders | null> {
  const free = cached && (await tryLockBoard(tx, boardId, commandIds, senderIds))
  if (free && free.version === cached.version)
    return { ...free, board: cached, known: await readAcceptedCommands(tx, boardId, free.repeats ? commandIds : []) }

  if (!free && !(await lockBoard(tx, boardId))) {
    await createBoardIfMissing(tx, boardId, await isSentByOrganizer())
    if (!(await lockBoard(tx, boardId))) return null
  }

  // Read the board and the senders in new statements. The one that waited for the lock can't see what was committed
  // during the wait, such as a sign-out, and its timestamp could be too early.
  const found = await readBoard(tx, boardId)
  if (!found) return null

  const known = await readAcceptedCommands(tx, boardId, commandIds)
  return { ...found, known, people: await readIdentities(tx, boardId, senderIds) }
}

async function saveCommandBatch(tx: Tx, boardId: Id, batch: CommandBatch): Promise<void> {
  if (votingHasEnded(batch.before.phase) !== votingHasEnded(batch.board.phase))
    await updateCanceledVoters(tx, boardId, batch)

  const { before, board, entries, auditEntries } = batch
  if (entries.length === 0) return

  await saveBoard(tx, boardId, before, board, entries)
  await saveTakenBackTexts(tx, boardId, before, board)
  if (entries.some(({ type }) => type === 'start-over')) await clearRehearsalNotes(tx, boardId)

  for (const { personId, act, what } of auditEntries)
    await recordAuditEntry(
      tx,
      { kind: 'member', id: personId },
      { act, subject: 'event', subjectId: boardId, detail: { what } },
    )

  const task = notesDraftUpdateJobOf(before, board) ?? (await savedNotesJobOf(tx, boardId, entries))
  if (task) await enqueueJob(tx, task, { boardId }, { key: `${task}:${boardId}` })
}

/** The job that updates the draft notes, if needed. An open board has no draft notes, and ratings don't affect them. */
function notesDraftUpdateJobOf(before: Board, after: Board): 'board-closed' | 'board-changed' | null {
  if (before.stage !== 'closed') return after.stage === 'closed' ? 'board-closed' : null

  const parts = ['stage', 'settings', 'topics', 'lines', 'ballots'] as const
  const isRenamed = ([id, { name, hidden }]: [Id, Participant]) => {
    const was = before.participants.get(id)
    return was !== undefined && (was.name !== name || was.hidden !== hidden)
  }
  const differs = parts.some((part) => before[part] !== after[part])
  return differs || diffMaps(before.participants, after.participants).put.some(isRenamed) ? 'board-changed' : null
}

/** The events after which saved notes may hold something that the board no longer shows. */
const concealingEvents = new Set<LoggedEvent['type']>([
  'hidden',
  'line-removed',
  'line-taken',
  'line-edited',
  'topic-removed',
  'settings-changed',
  'undone',
])

/** A board that was left open or reopened can have saved notes, even published ones. */
async function savedNotesJobOf(tx: Tx, eventId: Id, entries: readonly CommandLogEntry[]) {
  const conceals = entries.some(({ events }) => events.some(({ type }) => concealingEvents.has(type)))
  return conceals && (await tx.notes.count({ where: { eventId } })) > 0 ? 'board-changed' : null
}
