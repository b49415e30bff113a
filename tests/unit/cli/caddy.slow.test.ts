import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type RequestListener, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { diffChars } from 'diff'
import { describe, expect, it, onTestFinished } from 'vitest'
import { writeCaddyFiles } from '#lib/cli/setup/caddy-files'
import { proxyTextOf, redirectTextOf } from '#lib/cli/setup/files'
import { installWithApt } from '#tests/commands/testing/debian'
import { freePort } from '#tests/support/network/ports'
import { hasProgram, needs } from '#tests/support/runner/needs'

// @not-in-check because it may install Caddy.

if (!hasProgram('caddy', 'version')) await installWithApt(['caddy'])

const needsCaddy = needs('Caddy', hasProgram('caddy', 'version'))
const example = resolve('lib/cli/deploy/Caddyfile')
const patiently = { timeout: 20_000 }

const secret = 'averysecretlink'
const visitorAddress = '127.0.0.77'

type Files = Record<string, string>

/** A folder that stands for /etc/caddy. Each character of a text is one byte. */
function aFolderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-caddy-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content, 'latin1')

  return folder
}

const filesIn = (folder: string, pattern = '{Caddyfile,*.caddy}'): Files =>
  Object.fromEntries(
    globSync(pattern, { cwd: folder }).map((name) => [name, readFileSync(join(folder, name), 'latin1')]),
  )

const inFolder = (cwd: string) => ({ cwd, env: { ...process.env, XDG_CONFIG_HOME: cwd, XDG_DATA_HOME: cwd } })

function setUp(folder: string, sitePort: number): Promise<void> {
  const site = proxyTextOf('Caddyfile', 'meet.example.org', sitePort)
  const earlier = redirectTextOf('old.example.org', 'meet.example.org', sitePort)

  return writeCaddyFiles(folder, site + earlier, async () => {})
}

/** The folder's configuration, moved to plain HTTP on loopback, so that Caddy asks no one for a certificate. */
function loopbackConfigOf(folder: string, port: number, waitsForSite: boolean) {
  const adapted = spawnSync('caddy', ['adapt', '--config', 'Caddyfile'], inFolder(folder))
  expect(adapted.status, String(adapted.stderr)).toBe(0)

  const { logging, apps } = JSON.parse(String(adapted.stdout), (key, value) =>
    key === 'try_duration' && !waitsForSite ? 0 : value,
  )
  const { srv0, ...otherServers } = apps.http.servers
  expect(otherServers).toEqual({})
  const server = { ...srv0, listen: [`127.0.0.1:${port}`], automatic_https: { disable: true } }

  return { admin: { disabled: true }, logging, apps: { http: { servers: { server } } } }
}

/** Runs Caddy with the files in this folder. `moreLogs` is in Caddy's JSON. */
async function startCaddy(folder: string, { moreLogs = {}, waitsForSite = false } = {}) {
  const port = await freePort()
  const config = loopbackConfigOf(folder, port, waitsForSite)
  config.logging = { logs: { ...config.logging?.logs, ...moreLogs } }
  writeFileSync(join(folder, 'loopback.json'), JSON.stringify(config))

  const caddy = spawn('caddy', ['run', '--config', 'loopback.json'], inFolder(folder))
  const closed = once(caddy, 'close')
  let printed = ''
  for (const stream of [caddy.stdout, caddy.stderr])
    stream.on('data', (lines) => {
      printed += lines
    })
  const stop = () => (caddy.kill() ? closed : null)
  onTestFinished(async () => void (await stop()))

  const send = (host: string, path: string, method = 'GET') => {
    const headers = { host, referer: `https://${host}/notes/a?key=${secret}` }
    return request({ host: '127.0.0.1', port, path, method, headers, localAddress: visitorAddress, agent: false })
  }
  const ask = async (host: string, path: string, body?: string) => {
    const [answer] = (await once(send(host, path, body ? 'POST' : 'GET').end(body), 'response')) as [IncomingMessage]
    return `${answer.statusCode} ${await text(answer)}`.trim()
  }
  await expect.poll(() => ask('old.example.org', '/').catch(() => printed), patiently).toMatch(/^\d+$/)

  return { send, ask, stop, logs: () => printed + Object.values(filesIn(folder, '*.log')).join('') }
}

function aSite(answer: RequestListener) {
  const site = createServer(answer)
  onTestFinished(() => void site.close())

  return site
}

/** Opens a board's stream and an upload, and drops both. Then the site goes down. Returns all that Caddy has logged. */
async function logsAfterFailures(folder: string, sitePort: number, whileUp?: (caddy: Caddy) => Promise<void>) {
  const site = aSite((_, response) => response.write('data: {}\n\n')).listen(sitePort, '127.0.0.1')
  const caddy = await startCaddy(folder)
  await whileUp?.(caddy)

  const stream = caddy.send('meet.example.org', `/api/boards/a/stream?key=${secret}`).end()
  const [[, streaming]] = await Promise.all([once(site, 'request'), once(stream, 'response')])
  stream.on('error', () => {}).socket?.resetAndDestroy()
  await once(streaming, 'close')

  site.removeAllListeners('request')
  const upload = caddy.send('meet.example.org', `/api/rsvps/${secret}`, 'POST').on('error', () => {})
  upload.write('The first half')
  const [, uploading] = await once(site, 'request')
  upload.socket?.resetAndDestroy()
  await once(uploading, 'close')

  await once(site.close(), 'close')
  expect(await caddy.ask('meet.example.org', `/rsvp/${secret}`)).toBe('502')
  await caddy.stop()

  return caddy.logs()
}

type Caddy = Awaited<ReturnType<typeof startCaddy>>

const revealing = new RegExp(`${secret}|${visitorAddress}`)

// `validate` starts no server, and requests no certificate.
it('accepts the example configuration', needsCaddy, () => {
  const checked = spawnSync(
    'caddy',
    ['validate', '--adapter', 'caddyfile', '--config', example],
    inFolder(aFolderWith({})),
  )

  expect(checked.status, String(checked.stderr)).toBe(0)
})

it('lets requests wait while no version listens, and runs no POST twice', needsCaddy, async () => {
  const [folder, sitePort] = [aFolderWith({}), await freePort()]
  await setUp(folder, sitePort)
  const caddy = await startCaddy(folder, { moreLogs: { everything: { level: 'DEBUG' } }, waitsForSite: true })
  const ask = (path: string, body?: string) => caddy.ask('meet.example.org', path, body)
  const wasRefused = (path: string) => new RegExp(`${path}.*refused`).test(caddy.logs())

  const received: string[] = []
  const site = aSite(async (request, response) => {
    received.push(`${request.url} ${await text(request).catch(() => 'cut off')}`.trim())
    if (request.url === '/crash') request.socket.destroy()
    else response.end()
  })

  const answers = Promise.all([ask('/page'), ask('/vote', 'for tea')])
  await expect.poll(() => ['/page', '/vote'].map(wasRefused), patiently).toEqual([true, true])
  site.listen(sitePort, '127.0.0.1')

  expect(await answers).toEqual(['200', '200'])
  expect(await ask('/crash', 'once')).toBe('502')
  expect(received.toSorted()).toEqual(['/crash once', '/page', '/vote for tea'])
})

const otherSite = 'other.example.org {\n\trespond "Another site"\n\tlog {\n\t\toutput file other.log\n\t}\n}\n'
const quietSite = 'other.example.org {\n\trespond "Another site"\n}\n'
const ownLog = (name: string, more = '') => `\tlog ${name} {\n\t\toutput file own.log\n${more}\t}\n`
const email = '\temail olga@example.org\n'

/** What an operator has in /etc/caddy before `setup`. */
const operators: Record<string, Files> = {
  'another site': { Caddyfile: `# Caf\xe9 {\n${otherSite}` },
  'a global block': { Caddyfile: `{\n${email}}\n\n${otherSite}` },
  'a log of its own': { Caddyfile: `{\n${ownLog('', '\t\texclude tls\n')}${email}}\n${otherSite}` },
  'an empty log': { Caddyfile: `{\n\tlog\n}\n${otherSite}` },
  'a named log': { Caddyfile: `{\n${ownLog('mine')}}\n${otherSite}` },
  'a log of chosen parts': { Caddyfile: `{\n${ownLog('default', '\t\tinclude tls admin\n')}}\n${quietSite}` },
  'comments, snippets and imports before the global block': {
    Caddyfile: `# {\n(braces) {\n\trespond "\n}\n{\n" # }\n}\nimport snippets.caddy\n\n{ # Mine\n\timport logs\n} # }\n${otherSite}`,
    'snippets.caddy': `(logs) {\n${ownLog('')}}\n`,
  },
  'a global block in an imported file': { Caddyfile: 'import *.caddy', 'a.caddy': `{\n${email}}\n${otherSite}` },
  'a file from Windows': { Caddyfile: `\xef\xbb\xbf{\n${email}}\n${otherSite}`.replaceAll('\n', '\r\n') },
}

describe('logs no secret link and no visitor’s address', needsCaddy, () => {
  it('with the example, which setup then leaves as it is', async () => {
    const sitePort = await freePort()
    const files = { Caddyfile: readFileSync(example, 'latin1').replace(':3000', `:${sitePort}`) }
    const folder = aFolderWith(files)

    expect(await logsAfterFailures(folder, sitePort)).not.toMatch(revealing)

    await writeCaddyFiles(folder, null, async () => {})
    expect(filesIn(folder)).toEqual(files)
  })

  it.each([
    ['alone', 'setup'],
    ['in a site that was installed by hand', 'hand'],
  ])('after setup, %s', async (_, installedBy) => {
    const sitePort = await freePort()
    const byHand = { Caddyfile: proxyTextOf('Caddyfile', 'meet.example.org', sitePort) }
    const folder = aFolderWith(installedBy === 'hand' ? byHand : {})

    await (installedBy === 'hand' ? writeCaddyFiles(folder, null, async () => {}) : setUp(folder, sitePort))

    const logs = await logsAfterFailures(folder, sitePort)
    expect(logs).toContain('server running')
    expect(logs).not.toMatch(revealing)
  })

  it.each(Object.entries(operators))('after setup, beside %s', async (_, files) => {
    const [folder, sitePort] = [aFolderWith(files), await freePort()]
    await setUp(folder, sitePort)

    const logs = await logsAfterFailures(folder, sitePort, async ({ ask }) => {
      expect(await ask('other.example.org', '/theirs')).toBe('200 Another site')
      expect(await ask('old.example.org', `/rsvp/${secret}`)).toBe('308')
    })

    expect(logs.replace(/^.*"uri":"\/theirs".*$/gm, '')).not.toMatch(revealing)
    expect(logs.includes('/theirs')).toBe(Object.values(files).join().includes('other.log'))
  })
})

describe.each(Object.entries(operators))('with %s', (_, files) => {
  it('setup only adds to the files, and nothing the second time', async () => {
    const folder = aFolderWith(files)
    await setUp(folder, 3000)
    const first = filesIn(folder)
    await setUp(folder, 3000)

    expect(filesIn(folder)).toEqual(first)
    for (const [name, before] of Object.entries(files)) {
      const changes = diffChars(before, first[name] ?? '')
      expect(changes.filter(({ removed }) => removed)).toEqual([])
    }
  })

  it('setup puts the files back if Caddy rejects them', async () => {
    const folder = aFolderWith(files)

    await expect(writeCaddyFiles(folder, 'a site', () => Promise.reject(new Error('No')))).rejects.toThrow('No')

    expect(filesIn(folder)).toEqual(files)
  })
})
