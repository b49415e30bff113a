import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { log } from '#lib/log'
import { isProcessAlive } from '../../programs/processes.mjs'

const CHECK_INTERVAL_MS = 1_000

/** The data folder's database, available as long as this process runs. */
export type SupervisedDatabase = Pick<EmbeddedDatabase, 'url' | 'port' | 'version' | 'reused' | 'stop'>

/**
 * Starts the data folder's PostgreSQL, or reuses the running one. Restarts it after a crash, since no service manager
 * watches it. The port stays the same, so that connection pools recover by themselves.
 */
export async function superviseDatabase(folder: string): Promise<SupervisedDatabase> {
  let current = await startEmbeddedPostgres(folder)
  let restarting: Promise<void> | null = null
  const restart = async () => {
    try {
      const dead = current
      current = await startEmbeddedPostgres(folder)
      // Release the old handle, or this process would stay registered as using the database until it exits. This comes
      // after the restart, because `stop()` leaves PostgreSQL running only if another handle is registered.
      await dead.stop()
      // Otherwise another command has restarted it, as an upgrade does after it has renewed PostgreSQL.
      if (!current.reused) log().warn({ pid: current.pid }, 'the database had crashed and was restarted')
    } catch (error) {
      log().error({ err: error }, 'the database crashed and could not be restarted')
    } finally {
      restarting = null
    }
  }
  const timer = setInterval(() => {
    if (!isProcessAlive(current.pid)) restarting ??= restart()
  }, CHECK_INTERVAL_MS)
  timer.unref()
  const { url, port, version, reused } = current
  const stop = async () => {
    clearInterval(timer)
    await restarting
    await current.stop()
  }
  return { url, port, version, reused, stop }
}
