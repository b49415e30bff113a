import { runTransactionOrRollBack, type Tx } from '#lib/db/client'
import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import { Batcher } from '#lib/db/transaction-batcher'
import { ok, type Result } from '#lib/result'

/** The most RSVPs per transaction: few enough to hold the event's lock only briefly, even if each proposes a topic. */
const batchSize = 32

/**
 * Batches concurrent RSVPs to one event into one transaction, since they would all wait for the same lock.
 * @param work - handles items with distinct email addresses, and returns a result for each, in order. If it fails, the
 * batch is rolled back and retried one item at a time.
 */
export function batchRsvpsByEvent<Item extends { email: string }, Done>(
  work: (tx: Tx, eventId: string, items: readonly Item[]) => Promise<Result<Done[]>>,
): (eventId: string, item: Item) => Promise<Result<Done>> {
  const queues = new Map<string, Batcher<Item, Result<Done>>>()

  const open = (eventId: string) =>
    new Batcher<Item, Result<Done>>({
      size: batchSize,
      keyOf: ({ email }) => email,
      work: async (items) => {
        const done = await limitConcurrentTransactions(() => runTransactionOrRollBack((tx) => work(tx, eventId, items)))
        if (done.ok) return done.value.map(ok)
        return items.length === 1 ? [done] : null
      },
      onIdle: () => queues.delete(eventId),
    })

  return (eventId, item) => {
    const queue = queues.get(eventId) ?? open(eventId)
    queues.set(eventId, queue)
    return queue.push(item)
  }
}
