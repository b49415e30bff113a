import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'

// A later SIGTERM would count as a second Ctrl-C, and end the site before it has stopped its database.
it('sends one SIGTERM when npm’s shell is gone, also if stopping takes a second', async () => {
  const slowSite = `let signals = 0
    process.on('SIGTERM', () => ++signals === 1 && setTimeout(() => { console.error(signals); process.exit() }, 1000))
    setTimeout(() => {}, 60_000)
    console.log('ready')`
  const script = `import { supervise } from './lib/cli/bootstrap/supervisor.mjs'
    supervise(process.execPath, ['--eval', ${JSON.stringify(slowSite)}], { cwd: '.', stdio: 'inherit', env: {} })`
  const shell = spawn('sh', ['-c', '"$0" --input-type=module --eval "$1"; exit', process.execPath, script], {
    env: { ...process.env, npm_lifecycle_event: 'start' },
  })
  const signals = text(shell.stderr)
  await once(shell.stdout, 'data')
  shell.kill('SIGTERM')
  expect(await signals).toBe('1\n')
})

it.each([
  ['SIGKILL', 137, /was killed by SIGKILL\. The likely cause is lack of memory/],
  ['SIGTERM', 143, /^$/],
])('after %s exits with %i, and logs it unless it was a normal stop', (signal, code, line) => {
  const script = `import { supervise } from './lib/cli/bootstrap/supervisor.mjs'
    supervise('sh', ['-c', 'kill -${signal.slice(3)} $$'], { cwd: '.', stdio: 'inherit', env: process.env })`
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
    encoding: 'utf8',
  })
  expect([status, stderr]).toEqual([code, expect.stringMatching(line)])
})
