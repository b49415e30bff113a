import { sampleGuestDomain } from '#domains/mail/rules'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { dayMs } from '#lib/time/lengths'
import { newSubscribers } from '#prisma/seed/people'
import { firstTimersOfMonth } from './guests.ts'

const daysBefore = (at: Date, days: number) => new Date(at.getTime() - days * dayMs)

/**
 * Subscribes the first-time guests of these newly created past events, and records their invitations. Each subscription
 * is dated a while before the guest's first event.
 */
export async function seedSubscribers(
  tx: Tx,
  events: readonly { id: string; nth: number; startsAt: Date }[],
  now: Date,
): Promise<void> {
  if (events.length === 0) return
  const subscribers = [
    ...events.flatMap(({ nth, startsAt }) =>
      firstTimersOfMonth(nth).map((guest, index) => ({ ...guest, at: daysBefore(startsAt, 15 + 3 * index) })),
    ),
    ...newSubscribers.map((subscriber) => ({ ...subscriber, at: now })),
  ]
  await tx.subscription.createMany({
    data: subscribers.map(({ name, email, at }) => ({
      id: newId(),
      name,
      email,
      source: 'home',
      askedAt: at,
      confirmedAt: at,
    })),
    skipDuplicates: true,
  })
  for (const { id, startsAt } of events) await recordSampleInvitation(tx, id, daysBefore(startsAt, 14))
}

/**
 * Records that the sample's guests were invited at `at`, unless the event already has an invitation. Sends no email.
 */
export async function recordSampleInvitation(tx: Tx, eventId: string, at: Date): Promise<void> {
  if (await tx.announcement.findUnique({ where: { eventId } })) return

  const subscribers = await tx.subscription.findMany({
    where: { email: { endsWith: `@${sampleGuestDomain}` }, confirmedAt: { lte: at }, endedAt: null },
  })
  const { count: mailed } = await tx.invitation.createMany({
    data: subscribers.map(({ email }) => ({ eventId, email, announced: true })),
    skipDuplicates: true,
  })

  if (mailed > 0) await tx.announcement.create({ data: { eventId, mailed, createdAt: at, finishedAt: at } })
}
