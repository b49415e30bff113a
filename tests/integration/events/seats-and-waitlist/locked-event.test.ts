import { expect, it } from 'vitest'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { db, transaction } from '#lib/db/client'
import { anEvent } from '#tests/support/community/factories'

it('reads the same event with its lock as Prisma does without', async () => {
  const { id } = await anEvent({ links: [{ label: 'Slides', url: 'https://example.org' }], capacity: 3 })
  const locked = await transaction((tx) => lockSeats(tx, id))
  expect(locked?.event).toEqual(await db().event.findUnique({ where: { id } }))
})
