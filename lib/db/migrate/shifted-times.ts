import type { Client } from 'pg'
import { shiftedJobTimes } from '#lib/db/job-queue-sql'
import { log } from '#lib/log'
import { dayAfter, localTimeToInstant } from '#lib/time/dates'
import { minuteMs } from '#lib/time/lengths'

// Releases up to 0.2.0 sent times without an offset, so PostgreSQL read 06:00 UTC as 06:00 in its own time zone. Times
// that came from the database's clock were stored correctly. This file corrects the shifted times. It runs before the
// pending migrations, so its SQL is written for the schema of those releases.

/** A stored time, and the correct value that it should have. */
type Sample = { stored: Date; right: Date }
type EventSample = Sample & { id: string; timeZone: string; rightEnd: Date }

const tablesWithShiftedCreatedAt =
  `AccessToken AddressChange Announcement Entry Event EventRole GuestMessage LocalMail ModeratorInvitation
  Notes Offer OutgoingMail Person Picture Report Resource RsvpRequest Series SeriesRegular Session SignInRequest
  SubscriptionRequest SuppressedAddress Webhook WebhookDelivery`.split(/\s+/)

/** The columns whose times were stored with a wrong offset, in the order of correction. `condition` limits the rows. */
const shiftedColumns: (readonly [table: string, column: string, condition?: string])[] = [
  ...['Entry', 'Event', 'Notes', 'Series'].map((table) => [table, 'updatedAt', '"updatedAt" = "createdAt"'] as const),
  ...tablesWithShiftedCreatedAt.map((table) => [table, 'createdAt'] as const),
  ['AccessToken', 'usedAt'],
  ['AuditEntry', 'at'],
  ['FormDraft', 'expiresAt'],
  // In the next two columns, only whole-minute times are shifted: users entered them, or they derive from an event's
  // start. Times with seconds came from the database's clock.
  ['GuestMessage', 'sendAt', 'extract(second FROM "sendAt") = 0'],
  ['Rsvp', 'offeredUntil', 'extract(second FROM "offeredUntil") = 0'],
  ['Rsvp', 'weekReminder'],
  ['Rsvp', 'dayReminder'],
  ['Rsvp', 'repliedAt'],
  ['OutgoingMail', 'sentAt'],
  ['OutgoingMail', 'droppedAt'],
  ['OutgoingMail', 'failedAt'],
  ['Webhook', 'stoppedAt'],
  ['WebhookDelivery', 'sentAt'],
  ['WebhookDelivery', 'failedAt'],
  shiftedJobTimes,
]

/**
 * Corrects the times that an earlier release stored on a server outside UTC. The rows themselves show the shift, so this
 * also works for a backup from another server, and a second run changes nothing.
 */
export async function correctShiftedTimes(client: Client, serverZone: string): Promise<void> {
  const events = await readEventTimeSamples(client)
  const samples = [...events, ...(await readSignInTimeSamples(client))]
  if (!samples.some(differsByZoneOffset)) return
  const zone = await inferZoneFromTimeShifts(client, samples, [
    'UTC',
    serverZone,
    ...new Set(events.map(({ timeZone }) => timeZone)),
  ])
  await client.query('BEGIN; SET LOCAL statement_timeout = 0')
  const shifted = events.filter(differsByZoneOffset)
  for (const { id, right, rightEnd } of shifted)
    await client.query('UPDATE "Event" SET "startsAt" = $2, "endsAt" = $3 WHERE "id" = $1', [id, right, rightEnd])
  if (zone !== 'UTC') await correctShiftedTimeColumns(client, zone)
  await client.query('COMMIT')
  log().info({ zone, events: shifted.length }, 'corrected times that were stored in the time zone of the database')
}

function differsByZoneOffset({ stored, right }: Sample): boolean {
  const minutes = Math.abs(stored.getTime() - right.getTime()) / minuteMs
  return minutes > 0 && minutes <= 14 * 60 && minutes % 15 === 0
}

type EventRow = Record<'id' | 'date' | 'timeZone', string> &
  Record<'startTime' | 'endTime', string | null> &
  Record<'startsAt' | 'endsAt', Date>

/**
 * Reads each event's stored start, and computes the correct one from its local date, time and zone (rule 7 in
 * docs/architecture.md).
 */
async function readEventTimeSamples(client: Client): Promise<EventSample[]> {
  const { rows } = await client.query<EventRow>(
    'SELECT "id", "date", "startTime", "endTime", "timeZone", "startsAt", "endsAt" FROM "Event"',
  )
  return rows.flatMap(({ id, date, startTime, endTime, timeZone, startsAt, endsAt }) => {
    const right = localTimeToInstant({ date, time: startTime, timeZone })
    if (right === 'gap') return []
    const rightEnd =
      startTime && endTime
        ? localTimeToInstant({ date: endTime < startTime ? dayAfter(date) : date, time: endTime, timeZone })
        : new Date(right.getTime() + endsAt.getTime() - startsAt.getTime())
    return rightEnd === 'gap' ? [] : [{ id, timeZone, stored: startsAt, right, rightEnd }]
  })
}

/**
 * Reads the creation time of the latest sign-in request, which shows the shift even on a site without events. The
 * correct time is ten minutes before the request's expiry, which the database's clock set.
 */
async function readSignInTimeSamples(client: Client): Promise<Sample[]> {
  const { rows } = await client.query<Sample>(
    `SELECT "createdAt" AS "stored", "createdAt" + interval '15 minutes'
              * round(extract(epoch FROM "expiresAt" - interval '10 minutes' - "createdAt") / 900) AS "right"
       FROM "SignInRequest" ORDER BY "expiresAt" DESC LIMIT 1`,
  )
  return rows
}

/** Finds the time zone whose offset explains the most samples. Ties go to the earliest one in `likely`. */
async function inferZoneFromTimeShifts(client: Client, samples: Sample[], likely: string[]): Promise<string> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT name FROM pg_timezone_names, unnest($1::timestamptz[], $2::timestamptz[]) AS sample("stored", "right")
      WHERE "right" AT TIME ZONE 'UTC' AT TIME ZONE name = "stored"
      GROUP BY name ORDER BY count(*) DESC, array_position($3::text[], name), name LIMIT 1`,
    [samples.map(({ stored }) => stored), samples.map(({ right }) => right), likely],
  )
  return rows[0]?.name ?? 'UTC'
}

async function correctShiftedTimeColumns(client: Client, zone: string): Promise<void> {
  for (const [table, column, condition = 'true'] of shiftedColumns) {
    const name = table.includes('.') ? table : `public."${table}"`
    // Skip columns that don't exist yet in a database of the first release.
    const found = await client.query('SELECT FROM pg_attribute WHERE attrelid = to_regclass($1) AND attname = $2', [
      name,
      column,
    ])
    if (!found.rowCount) continue
    await client.query(
      `UPDATE ${name} SET "${column}" = "${column}" AT TIME ZONE $1 AT TIME ZONE 'UTC'
        WHERE "${column}" IS NOT NULL AND ${condition}`,
      [zone],
    )
  }
}
