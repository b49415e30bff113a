import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { listener } from './postgres-listener.ts'

/**
 * The PostgreSQL NOTIFY channels. `quorum_board`: a board changed (payload `id:version`). `quorum_person`: a person's
 * sessions changed (payload: their id). `quorum_pages`: data on public pages changed (sent by triggers, no payload).
 * `quorum_language` and `quorum_access`: the site's language, or who may read it, was saved (likewise).
 */
export type Channel = 'quorum_board' | 'quorum_person' | 'quorum_pages' | 'quorum_language' | 'quorum_access'

/** Notifies all processes when this transaction commits. The payload is small; receivers read the data from the tables. */
export async function notify(tx: Tx, channel: Channel, payload: string): Promise<void> {
  await tx.$executeRaw(notifySql(channel, payload))
}

/** The SQL that `notify` runs, to append to a statement that also writes. */
export function notifySql(channel: Channel, payload: string): Prisma.Sql {
  return Prisma.sql`SELECT pg_notify(${channel}, ${payload})`
}

/**
 * Subscribes to a channel's notifications from all processes, and returns a function that unsubscribes. `onGap` is
 * called after the first connect and every reconnect. It should reload its data, since notifications may have been
 * missed.
 */
export function listen(channel: Channel, onNotification: (payload: string) => void, onGap: () => void): () => void {
  return listener().add(channel, { onNotification, onGap })
}

/** True once this process has been notified of all commits so far. False if the LISTEN connection is down or slow. */
export function hasReceivedAllNotifications(): Promise<boolean> {
  return listener().caughtUp()
}

export async function stopListening(): Promise<void> {
  await listener().stop()
}
