import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { siteDatabase } from '#tests/support/database/dump'
import { freePort } from '#tests/support/network/ports'
import { untilAnswers } from '#tests/support/sites/answers'
import { compileCacheEnv, siteArguments } from '#tests/support/sites/start-program'

/** A second server process on the database of the browser tests, as another machine would run it. */
export type SecondProcess = { url: string; stop(): Promise<void> }

/** Starts it on a free port and waits until it responds. */
export async function startSecondProcess(): Promise<SecondProcess> {
  const port = await freePort()
  const env = {
    ...process.env,
    ...compileCacheEnv(),
    PORT: String(port),
    DATABASE_URL: await siteDatabase(),
    QUORUM_DATA: join('.data', 'e2e', process.env.QUORUM_E2E_PORT ?? ''),
  }
  const child = spawn(process.execPath, siteArguments, { env, stdio: ['ignore', 'ignore', 'inherit'] })
  const url = `http://127.0.0.1:${port}`
  await untilAnswers(child, url)
  return { url, stop: () => stop(child) }
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null) return
  const gone = once(child, 'exit')
  child.kill('SIGTERM')
  await gone
}
