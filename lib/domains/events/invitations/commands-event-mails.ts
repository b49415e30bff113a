import { enqueueListMails, enqueueMails, type UnlimitedMail } from '#domains/mail/outbox'
import type { Tx } from '#lib/db/client'
import { guestsAndRoleHoldersSql } from './store-invitees.ts'

/** Queues a message or the notes. Only emails to people without a seat, a place on the waitlist or a role may wait. */
export async function enqueueForGuestsAndList(
  tx: Tx,
  eventId: string | null,
  mails: readonly UnlimitedMail[],
): Promise<void> {
  if (mails.length === 0) return

  const rows = await tx.$queryRaw<{ email: string }[]>`SELECT "email" FROM ${guestsAndRoleHoldersSql(eventId)} g`
  const guests = new Set(rows.map(({ email }) => email))
  const { toGuests = [], toList = [] } = Object.groupBy(mails, ({ to }) => (guests.has(to) ? 'toGuests' : 'toList'))

  await enqueueMails(tx, toGuests, { bulk: true })
  await enqueueListMails(tx, toList)
}
