import { connectionPoolsByName } from '#lib/db/client'

/** Runs `work` while all connections of the pages' pool are taken, as when pages wait for a slow query. */
export async function whilePagesWait<T>(work: () => Promise<T>): Promise<T> {
  const pool = connectionPoolsByName().get('quorum')
  if (!pool) throw new Error('The pool is not open yet.')

  const taken = await Promise.all(Array.from({ length: pool.options.max }, () => pool.connect()))
  try {
    return await work()
  } finally {
    for (const client of taken) client.release()
  }
}
