import { beforeEach, expect, it } from 'vitest'
import { readNameChoice } from '#domains/events/rsvp/name-choice'
import { listPublicGuestNames } from '#domains/events/store-guest-names'
import { db } from '#lib/db/client'
import { rowsReadBy } from '#tests/integration/events/rsvp/rows-read'
import { anEvent, aPerson } from '#tests/support/community/factories'

// After an invitation, seats fill before PostgreSQL renews its statistics. Its planner then expects one guest, and may
// repeat a subquery for each.

const guests = 500
let eventId: string

async function anEventWithGuests(count: number): Promise<string> {
  const { id } = await anEvent()
  await db().$executeRaw`
    WITH people AS (
      INSERT INTO "Person" ("id", "email", "name")
      SELECT gen_random_uuid(), gen_random_uuid() || '@example.org', 'Guest' FROM generate_series(1, ${count}::int)
      RETURNING "id")
    INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "queuedAt")
    SELECT gen_random_uuid(), ${id}::uuid, "id", 'going', clock_timestamp() FROM people`

  return id
}

beforeEach(async () => {
  await anEventWithGuests(30)
  // FULL also drops the empty pages that earlier tests left, which would change the plans.
  await db().$executeRaw`VACUUM (FULL, ANALYZE) "Event", "Person", "Rsvp", "EventRole", "EventModerator"`
  eventId = await anEventWithGuests(guests)
})

it.each([
  ['no one', false, 0],
  ['everyone', true, 12],
])('reads a few rows per guest to list names if %s agreed to be named', async (_, named, count) => {
  await db().rsvp.updateMany({ data: { named } })

  expect(await listPublicGuestNames(eventId, 12)).toHaveLength(count)
  expect(await rowsReadBy(() => listPublicGuestNames(eventId, 12))).toBeLessThan(10 * guests)
})

it('reads at most a few rows per guest to find whether one person is named', async () => {
  const { id } = await aPerson('Ana')

  expect(await rowsReadBy(() => readNameChoice(db(), eventId, id))).toBeLessThan(10 * guests)
})
