/** How many transactions that need a contended lock may run at once. The main pool has ten connections. */
const maxConcurrent = 4
let running = 0
const waiting: (() => void)[] = []

/**
 * Runs a transaction that needs a contended lock, such as an event's. Only a few run at once; the others are queued in
 * memory without a database connection, so that pages still get connections.
 */
export async function limitConcurrentTransactions<T>(work: () => Promise<T>): Promise<T> {
  if (running < maxConcurrent) running += 1
  else await new Promise<void>((begin) => waiting.push(begin))
  try {
    return await work()
  } finally {
    const next = waiting.shift()
    if (next) next()
    else running -= 1
  }
}
