import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { afterEach, expect, test } from 'vitest'

// Twenty seconds of `npm run faults`, always with the same seed, on a separate site and database.

let child: ChildProcess | null = null
afterEach(async () => {
  if (!child || child.exitCode !== null || child.signalCode !== null) return
  const gone = once(child, 'exit')
  child.kill('SIGTERM')
  await gone
})

test('keeps every vote and every limit while connections, processes and the database fail', async () => {
  const args = [
    '--disable-warning=ExperimentalWarning',
    'tests/commands/faults.ts',
    '--only',
    'board',
    '--seconds',
    '20',
    '--seed',
    '1',
  ]
  child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] })
  let said = ''
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (part: string) => {
      said += part
      process.stdout.write(part)
    })
  const [code] = await once(child, 'close')
  expect(code, said).toBe(0)
}, 1_200_000)
