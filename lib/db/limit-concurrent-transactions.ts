import pLimit from 'p-limit'

/**
 * Runs a transaction that needs a contended lock, such as an event's. Only four run at once; the others are queued in
 * memory without a database connection, so that pages still get some of the main pool's ten.
 */
export const limitConcurrentTransactions = pLimit(4)
