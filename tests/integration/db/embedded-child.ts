import { writeSync } from 'node:fs'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'

// node tests/integration/db/embedded-child.ts <folder> <stop|leave>: starts a database in a separate process and prints its
// details. Then stops it, or kills itself and leaves it running.

const [folder = '', end] = process.argv.slice(2)
try {
  const database = await startEmbeddedPostgres(folder)
  writeSync(1, JSON.stringify({ pid: database.pid, reused: database.reused }))
  if (end === 'leave') process.kill(process.pid, 'SIGKILL')
  await database.stop()
} catch (error) {
  writeSync(1, JSON.stringify({ name: (error as Error).name, message: (error as Error).message }))
  process.exitCode = 1
}
