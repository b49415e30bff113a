import { UnreadableError } from '#domains/import/files/unreadable-file-errors'
import type { Item } from '#domains/import/planned-item-types'
import type { Tx } from '#lib/db/client'
import type { Result } from '#lib/result'
import { t } from '#lib/translation/t'

export type WriteContext = { tx: Tx; now: Date; draft: boolean }

/** Returns a result's value. A failure aborts the import with an error that names the item's file. */
export function unwrapOrAbort<T>({ file, title }: Item, result: Result<T>): T {
  if (result.ok) return result.value
  const message = `${t('We can’t import “{title}”.', { title })} ${result.failure.message} ${t('Or leave it out.')}`
  throw new UnreadableError(file, message)
}

/** Serializing a batch blocks the event loop, so a batch must be small enough not to delay a live board. */
const batchLimits = { items: 10, characters: 50_000 }

/** Prepares items and writes them in batches, in order. Each batch is prepared while the previous one is written. */
export async function writeInBatches<From, To>(
  items: readonly From[],
  steps: { lengthOf(item: From): number; prepare(item: From): Promise<To>; write(batch: To[]): Promise<void> },
): Promise<void> {
  let next = 0
  const prepareBatch = async () => {
    const batch: To[] = []
    let characters = 0
    for (const item of items.slice(next, next + batchLimits.items)) {
      batch.push(await steps.prepare(item))
      characters += steps.lengthOf(item)
      if (characters >= batchLimits.characters) break
    }
    next += batch.length
    return batch
  }
  for (let batch = await prepareBatch(); batch.length > 0;) {
    // Wait for the write and the preparation to settle, so that neither still runs when an error causes a rollback.
    const [written, prepared] = await Promise.allSettled([steps.write(batch), prepareBatch()])
    if (written.status === 'rejected') throw written.reason
    if (prepared.status === 'rejected') throw prepared.reason
    batch = prepared.value
  }
}
