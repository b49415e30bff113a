import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { installWithApt } from '#tests/commands/testing/debian'
import { freePort } from '#tests/support/network/ports'
import { hasProgram, needs } from '#tests/support/runner/needs'

// @not-in-check because it may install Caddy.

if (!hasProgram('caddy', 'version')) await installWithApt(['caddy'])

const needsCaddy = needs('Caddy', hasProgram('caddy', 'version'))
const caddyfile = resolve('lib/cli/deploy/Caddyfile')
const patiently = { timeout: 20_000 }

/** Options for a Caddy that keeps its files in a folder of this test. */
function inOwnFolder() {
  const cwd = mkdtempSync(join(tmpdir(), 'quorum-caddy-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))

  return { cwd, env: { ...process.env, XDG_CONFIG_HOME: cwd, XDG_DATA_HOME: cwd } }
}

/** Runs our Caddyfile over plain HTTP. `wasRefused` says whether a request has found no site on its port. */
async function startCaddy(port: number, sitePort: number) {
  const options = inOwnFolder()
  const site = readFileSync(caddyfile, 'utf8')
    .replace(/^meet\.example\.org/m, `http://127.0.0.1:${port}`)
    .replace(':3000', `:${sitePort}`)
  // With a domain, Caddy would ask Let's Encrypt for a certificate.
  expect(site).toMatch(/^http:\/\/127\.0\.0\.1:\d+ \{$/m)
  writeFileSync(join(options.cwd, 'Caddyfile'), `{\n\tadmin off\n\tdebug\n\tdefault_bind 127.0.0.1\n}\n${site}`)

  const caddy = spawn('caddy', ['run'], options)
  const exit = once(caddy, 'exit')
  let log = ''
  caddy.stderr.on('data', (lines) => {
    log += lines
  })
  onTestFinished(async () => {
    caddy.kill()
    await exit
  })
  await vi.waitFor(() => expect(log).toContain('serving initial configuration'), patiently)

  return {
    wasRefused: (path: string) => log.split('\n').some((line) => line.includes(path) && line.includes('refused')),
  }
}

// `validate` starts no server, and requests no certificate.
it('accepts the example configuration', needsCaddy, () => {
  const checked = spawnSync('caddy', ['validate', '--adapter', 'caddyfile', '--config', caddyfile], inOwnFolder())

  expect(checked.status, String(checked.stderr)).toBe(0)
})

it('lets requests wait while no version listens, and runs no POST twice', needsCaddy, async () => {
  const [port, sitePort] = [await freePort(), await freePort()]
  const caddy = await startCaddy(port, sitePort)
  const ask = async (path: string, body?: string) =>
    (await fetch(`http://127.0.0.1:${port}${path}`, body ? { method: 'POST', body } : {})).status

  const received: string[] = []
  const site = createServer(async (request, response) => {
    received.push(`${request.url} ${await text(request).catch(() => 'cut off')}`.trim())
    if (request.url === '/crash') request.socket.destroy()
    else response.end()
  })
  onTestFinished(() => void site.close())

  const answers = Promise.all([ask('/page'), ask('/vote', 'for tea')])
  await vi.waitFor(() => expect(['/page', '/vote'].map(caddy.wasRefused)).toEqual([true, true]), patiently)
  site.listen(sitePort, '127.0.0.1')

  expect(await answers).toEqual([200, 200])
  expect(await ask('/crash', 'once')).toBe(502)
  expect(received.toSorted()).toEqual(['/crash once', '/page', '/vote for tea'])
})
