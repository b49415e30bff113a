import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { expect, it } from 'vitest'
import { freePort } from '#tests/support/network/ports'
import { needsProc } from '#tests/support/runner/needs'
import { untilAnswers } from '#tests/support/sites/answers'

it('reserves a port for a server, even while it restarts', async () => {
  const port = await freePort()
  for (let round = 0; round < 2; round++) {
    const server = createServer((client) => client.end('here')).listen(port, '127.0.0.1')
    await once(server, 'listening')
    const client = connect(port, '127.0.0.1')
    const [said] = await once(client.setEncoding('utf8'), 'data')
    expect(said).toBe('here')
    client.destroy()
    server.close()
    await once(server, 'close')
  }
})

it('keeps the port in use, so that the system does not assign it again', needsProc, async () => {
  const port = await freePort()
  const address = `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`
  expect(readFileSync('/proc/net/tcp', 'utf8')).toContain(address)
})

it('fails at once if a site exits, instead of waiting for it', async () => {
  const child = spawn(process.execPath, ['-e', 'process.exit(7)'])
  await expect(untilAnswers(child, `http://127.0.0.1:${await freePort()}`)).rejects.toThrow(
    'exited before it responded (7)',
  )
})
