import type { Tx } from '#lib/db/client'
import { makeRetriesDue } from '#lib/db/job-queue-sql'
import { lanesOf } from './lanes.ts'

/** The tasks and their payloads. lib/domains/wire.ts registers the function for each. */
export type Tasks = {
  'send-mail': { mailId: string }
  /** Queues the held emails for which the daily limit has room. */
  'release-mails': Record<string, never>
  'board-closed': { boardId: string }
  /** Queued when a closed board has changed or was reopened. */
  'board-changed': { boardId: string }
  'close-boards-left-open': Record<string, never>
  'event-put-off': { eventId: string }
  /** The guest behind this participant has canceled before the start. */
  'guest-withdrew': { boardId: string; participantId: string; at: string }
  /** A guest who had canceled is back. prisma/sql/votes.sql queues it. */
  'guest-returned': { boardId: string }
  /** A member's new name changes no board, so no board would queue `board-changed`. */
  'person-renamed': { personId: string }
  'redraft-notes': { boardId: string }
  'announce-event': { eventId: string }
  'invite-subscriber': { subscriptionId: string }
  'send-message': { messageId: string }
  'thank-guests': { eventId: string }
  'send-requested-notes': { eventId: string }
  'seat-regulars': { eventId: string }
  'reconcile-seats': { eventId: string }
  /** Puts the topics of an approved guest on the board. */
  'post-topics': { rsvpId: string }
  'ask-approval': Record<string, never>
  /** Queued by the import of an export that was made with other zone rules. */
  'correct-times': Record<string, never>
  'extend-series': Record<string, never>
  'remind-guests': Record<string, never>
  /** `detail` is true if an RSVP changed but kept its status. Jobs from earlier versions don't have it. */
  'tell-webhooks': {
    kind: string
    subjectId: string
    status: string | null
    detail?: boolean
    /** Describes the RSVP if it was deleted along with its guest's account. */
    deleted?: { eventId: string; personId: string; mode: string | null; plusOnes: number }
    /** Whether chats hear of this from `tell-chats` instead. Jobs from earlier versions don't have it. */
    skipsChats?: boolean
    at: string
    messageId: string
  }
  /** The parts of one change to events. */
  'tell-chats': { messageId: string; dates: { eventId: string; news: string }[] }[]
  'send-webhook': { deliveryId: string }
  'render-texts': Record<string, never>
  'check-links': Record<string, never>
  'finish-email-change': { changeId: string }
  'renew-invitations': { personId: string }
  /** Queued by lib/db/backup/record-restore.ts. */
  'tell-of-restore': { isSilent?: true }
  'clean-up': Record<string, never>
}

export type TaskName = keyof Tasks

const defaultMaxAttempts = 12

/** Jobs with a lower number run first. */
const priorities = { urgent: -10, usual: 0, bulk: 10 }

type JobOptions = {
  /** Replaces a waiting job with the same key. */
  key?: string
  /** The earliest start. */
  runAt?: Date
  maxAttempts?: number
  /** Keeps the start time of the job that it replaces. */
  keepsTime?: boolean
  /** Runs before all others, because someone is waiting for it. */
  urgent?: boolean
  /** The webhook that the job sends to. */
  webhookId?: string
}

/**
 * Enqueues a job in the transaction of the change that causes it (rule 3 in docs/architecture.md), so that the job runs
 * after the commit or not at all.
 */
export async function enqueueJob<T extends TaskName>(
  tx: Tx,
  task: T,
  payload: Tasks[T],
  options: JobOptions = {},
): Promise<void> {
  const { key = null, runAt = null, maxAttempts = defaultMaxAttempts, keepsTime = false } = options
  const priority = options.urgent ? priorities.urgent : priorities.usual
  await tx.$executeRaw`
    SELECT graphile_worker.add_job(${task}, payload := ${JSON.stringify(payload)}::json, job_key := ${key}::text,
      run_at := ${runAt}::timestamptz, max_attempts := ${maxAttempts}::int, priority := ${priority}::int,
      flags := ${lanesOf(task, options)}::text[], job_key_mode := ${keepsTime ? 'preserve_run_at' : 'replace'}::text)`
}

/** Like `enqueueJob`, in one statement. Replaces waiting jobs with the same keys. `bulk` jobs run after all others. */
export async function enqueueJobs<T extends TaskName>(
  tx: Tx,
  task: T,
  jobs: readonly { payload: Tasks[T]; key: string }[],
  { bulk = false }: { bulk?: boolean } = {},
): Promise<void> {
  if (jobs.length === 0) return
  const payloads = jobs.map(({ payload }) => JSON.stringify(payload))
  const keys = jobs.map(({ key }) => key)
  const priority = bulk ? priorities.bulk : priorities.usual
  await tx.$executeRaw`
    SELECT count(*) FROM graphile_worker.add_jobs(ARRAY(
      SELECT (${task}, j.payload::json, NULL, NULL, ${defaultMaxAttempts}, j.key, ${priority}::int,
              ${lanesOf(task, { bulk })}::text[])::graphile_worker.job_spec
        FROM unnest(${payloads}::text[], ${keys}::text[]) AS j(payload, key)))`
}

/**
 * Retries a task's failed jobs now instead of after their backoff, and returns how many. The extra attempt doesn't
 * count toward the limit. Jobs that are running or scheduled for later are not changed. It is safe to call twice.
 */
export async function retryJobsNow(tx: Tx, task: TaskName): Promise<number> {
  return makeRetriesDue(tx, task)
}
