import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'

// A later SIGTERM would count as a second Ctrl-C, and end the site before it has stopped its database.
it('sends one SIGTERM when npm’s shell is gone, also if stopping takes a second', async () => {
  const slowSite = `let signals = 0
    process.on('SIGTERM', () => ++signals === 1 && setTimeout(() => { console.error(signals); process.exit() }, 1000))
    setTimeout(() => {}, 60_000)
    console.log('ready')`
  const keeper = `import { keep } from './lib/cli/bootstrap/keeper.mjs'
    keep(process.execPath, ['--eval', ${JSON.stringify(slowSite)}], { cwd: '.', stdio: 'inherit', env: {} })`
  const shell = spawn('sh', ['-c', '"$0" --input-type=module --eval "$1"; exit', process.execPath, keeper], {
    env: { ...process.env, npm_lifecycle_event: 'start' },
  })
  const signals = text(shell.stderr)
  await once(shell.stdout, 'data')
  shell.kill('SIGTERM')
  expect(await signals).toBe('1\n')
})
