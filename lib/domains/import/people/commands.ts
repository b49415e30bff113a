import { checkEventAcceptsRsvps, checkRsvpDeadline, noSuchEvent } from '#domains/events/rules'
import { isPublicEvent } from '#domains/events/rules-status'
import { decideSeatStatus, freeSeats, seatPoolOf } from '#domains/events/seats-and-waitlist/rules'
import { lockSeats, readSeats } from '#domains/events/seats-and-waitlist/store'
import type { ImportOptions } from '#domains/import/schema'
import type { OnProgress } from '#domains/import/view'
import { enqueueListMails, mailBatchSize } from '#domains/mail/outbox'
import { endPausedSubscriptions } from '#domains/people/subscriptions/store'
import type { Tx } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { assignSeats, decidePersonOutcome, type ImportTarget, type PersonEntry } from './rules.ts'
import { changedSeatsWarning, saidNoSinceWarning } from './rules-warnings.ts'
import * as store from './store.ts'

const isNew = ({ outcome }: PersonEntry) => outcome === 'new'

/** Compares people with the site and, except in a dry run, writes the new ones. Returns each person's outcome. */
export async function importPeople(
  tx: Tx,
  listed: readonly PersonEntry[],
  options: ImportOptions,
  onProgress: OnProgress,
): Promise<Result<{ entries: PersonEntry[]; warnings: string[] }>> {
  const { eventId = null, consent, dryRun } = options
  const emails = listed.filter(isNew).map(({ email }) => email)
  if (!dryRun) await store.lockPeople(tx, emails)
  const destination = await resolveImportTarget(tx, options)
  if (!destination.ok) return destination
  const { target, free, mode } = destination.value
  const skipReasons = await store.readSkipReasons(tx, emails, eventId, consent === 'ask')
  const checked = listed.map((entry) =>
    decidePersonOutcome(entry, skipReasons.get(entry.email), target, consent === 'ask'),
  )
  const entries = free === undefined ? checked : assignSeats(checked, free)
  const added = dryRun ? [] : entries.filter(isNew)
  for (let at = 0; at < added.length; at += mailBatchSize) {
    const batch = added.slice(at, at + mailBatchSize)
    await writePeopleBatch(tx, batch, options, mode)
    onProgress({ done: at + batch.length, total: added.length })
  }

  // The report names other subscribers who said no. No one would think of a blocked one's no when unblocking them.
  const saidNo = listed.filter(({ status }) => status === 'no').map(({ email }) => email)
  if (!dryRun && target === 'subscribers') await endPausedSubscriptions(tx, saidNo)

  const aboutSeats = free === undefined ? null : changedSeatsWarning(checked, free, dryRun)
  return ok({ entries, warnings: [aboutSeats, saidNoSinceWarning(checked)].filter((warning) => warning !== null) })
}

/** Where the people are imported to. `free` is the number of seats left, if they become guests of an upcoming event. */
type Destination = { target: ImportTarget; mode: string | null; free?: number }

async function resolveImportTarget(tx: Tx, options: ImportOptions): Promise<Result<Destination>> {
  if (!options.eventId) return ok({ target: 'subscribers', mode: null })
  const seats = await (options.dryRun ? readSeats : lockSeats)(tx, options.eventId)
  if (!seats) return noSuchEvent()
  const { event, plan, now } = seats
  if (event.status !== 'published')
    return fail(
      'conflict',
      'event-not-published',
      !isPublicEvent(event)
        ? t('Publish this event before you import guests.')
        : t('Restore this event before you import guests.'),
    )
  const mode = event.separateSeats ? (options.mode ?? 'in-person') : null
  const open = checkEventAcceptsRsvps(event, now)
  if (options.consent === 'ask') {
    const inTime = open.ok ? checkRsvpDeadline(event, now) : open
    return inTime.ok ? ok({ target: 'guests', mode }) : inTime
  }
  if (!open.ok) return ok({ target: 'past-guests', mode })
  const pool = seatPoolOf(event, mode)
  return ok({
    target: 'guests',
    mode,
    free: decideSeatStatus(plan, { pool, size: 1 }, now) === 'going' ? freeSeats(plan, pool) : 0,
  })
}

export async function writePeopleBatch(
  tx: Tx,
  people: store.NewPerson[],
  options: ImportOptions,
  mode: string | null,
): Promise<void> {
  const { eventId = null, consent, source = '', message = '' } = options
  if (consent === 'agreed')
    return eventId ? store.addGuests(tx, people, source, eventId, mode) : store.addSubscribers(tx, people, source)
  const requests = await store.addConfirmationRequests(tx, people, source, eventId, mode)
  const kind = eventId ? 'guest-asked' : 'subscriber-asked'
  await enqueueListMails(
    tx,
    requests.map(({ id, email }) => ({ kind, to: email, payload: { requestId: id, source, message } })),
  )
}
