/** How many of the main pool's ten connections may run such transactions at once. */
const maxConcurrent = 4
let running = 0
const waiting: (() => void)[] = []

/**
 * Runs a transaction that waits for a lock that many people want at the same moment, such as that of an event. Only a few
 * wait with a connection; the others wait in line without one, so that pages still get connections.
 */
export async function limitConcurrency<T>(work: () => Promise<T>): Promise<T> {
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
