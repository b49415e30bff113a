import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import { type AddressInfo, connect, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '#tests/support/network/certificate'
import { fakePrograms } from '#tests/support/runner/fake-programs'
import { needs } from '#tests/support/runner/needs'
import { pretendSystem } from '#tests/unit/support/pretend-system'
import { ensureMicromamba, micromambaRelease } from '../../../lib/programs/installer.mjs'

const program = Buffer.from('#!/bin/sh\necho 2.9.0\n')
const sha256 = createHash('sha256').update(program).digest('hex')
/** A .tar.bz2 with `info/files`, and the program as `bin/micromamba`. Node cannot write that format. */
const archive = Buffer.from(
  'QlpoOTFBWSZTWdzT/iQAAJzbgcqwaAH/oBEAe2eeAAABCAggAJSEpU9pJ6m01AaYjTamnqPTRBKKCNoammAIwJtTNH4O9EKisUAF' +
    'jREEKqnEAwLrWkpIIIKAsGZqTt2x831aJgPBPDxgIRiohk0xdayFyd4iurK+CwaGZoUNxtdKdD5q3D9R5rxSj8iQ8UJOmVEpR5eN' +
    'HloiB2LuSKcKEhuaf8SA',
  'base64',
)
const login = 'ana:p%40ss'
const usualPath = process.env.PATH
let folder: string
let ports: { releases: number; proxy: number }
let asked: string[]
let tunnels: string[]

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}

// A server that redirects to the file, as GitHub does, and a proxy that needs a password.
beforeAll(async () => {
  const keys = mkdtempSync(join(tmpdir(), 'quorum-installer-'))
  const certificate = makeCertificate(keys)
  rmSync(keys, { recursive: true })
  const trusted = getCACertificates()
  setDefaultCACertificates([certificate.cert])
  const releases = https.createServer(certificate, ({ url = '' }, response) => {
    asked.push(url)
    if (url === '/release') response.writeHead(302, { location: '/file' }).end()
    else if (url === '/loop') response.writeHead(302, { location: '/loop' }).end()
    else if (url === '/file') response.end(program)
    else if (url === '/package') response.end(archive)
    else if (url === '/other') response.end('Please sign in to this network.')
    else if (url === '/cut') response.write('#!', () => response.destroy())
    else response.writeHead(404).end()
  })
  const proxy = http.createServer().on('connect', ({ url = '', headers }, socket) => {
    tunnels.push(url)
    if (headers['proxy-authorization'] !== `Basic ${btoa('ana:p@ss')}`)
      return void socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(socket, connect(ports.releases, '127.0.0.1'), socket, () => {})
  })
  ports = { releases: await listen(releases), proxy: await listen(proxy) }
  return () => {
    setDefaultCACertificates(trusted)
    for (const server of [releases, proxy]) server.close()
  }
})

beforeEach(() => {
  asked = []
  tunnels = []
  folder = fakePrograms({})
  // A machine without micromamba or a proxy.
  vi.stubEnv('PATH', join(folder, 'bin'))
  for (const name of Object.keys(process.env)) if (/proxy$/i.test(name)) vi.stubEnv(name, undefined)
})

afterEach(() => vi.unstubAllEnvs())

const urlOf = (path: string) => `https://127.0.0.1:${ports.releases}${path}`
const install = (path = '/release') => ensureMicromamba(folder, { url: urlOf(path), sha256 })
const installPackage = (path: string, release: string, member = 'bin/micromamba') =>
  ensureMicromamba(folder, { condaPackage: { url: urlOf(path), member }, url: urlOf(release), sha256 })

const pathOf = (name: string) =>
  execFileSync('/bin/sh', ['-c', `command -v ${name} || true`], { env: { NODE_ENV: 'test', PATH: usualPath } })
    .toString()
    .trim()

/** Leaves only these of the machine's programs in PATH. */
function keepPrograms(...names: string[]): void {
  vi.stubEnv('PATH', fakePrograms(Object.fromEntries(names.map((name) => [name, `exec ${pathOf(name)} "$@"`]))))
}

it('pins the version and its checksum', () => {
  expect(micromambaRelease()).toEqual({
    condaPackage: {
      url: expect.stringMatching(/\/conda-forge\/[\w-]+\/micromamba-\d[\d.-]+\.tar\.bz2$/),
      member: 'bin/micromamba',
    },
    url: expect.stringMatching(/\/download\/\d[\d.-]+\/micromamba-/),
    sha256: expect.stringMatching(/^[0-9a-f]{64}$/),
  })
})

it('takes the programs for x64 on Windows for Arm', () => {
  pretendSystem({ platform: 'win32', arch: 'arm64' })

  expect(micromambaRelease().url).toMatch(/micromamba-win-64$/)
})

it('takes micromamba from its package, without asking GitHub', needs('bzip2', pathOf('bzip2')), async () => {
  keepPrograms('tar', 'bzip2')
  expect(readFileSync(await installPackage('/package', '/release'))).toEqual(program)
  expect(asked).toEqual(['/package'])
  expect(readdirSync(folder)).toEqual(['micromamba'])
})

it('unpacks the package on Debian without bzip2', needs('Debian', existsSync('/etc/debian_version')), async () => {
  keepPrograms('tar')
  expect(readFileSync(await installPackage('/package', '/missing'))).toEqual(program)
  expect(readdirSync(folder)).toEqual(['micromamba'])
})

it.each([
  ['is missing', '/missing', 'bin/micromamba'],
  ['is no archive', '/other', 'bin/micromamba'],
  ['has other content', '/package', 'info/files'],
])('takes the release on GitHub if the package %s', async (_, path, member) => {
  keepPrograms('tar', 'bzip2')
  expect(readFileSync(await installPackage(path, '/file', member))).toEqual(program)
  expect(asked).toEqual([path, '/file'])
})

it('names both failures and keeps nothing, without tar and GitHub', async () => {
  await expect(installPackage('/package', '/missing')).rejects.toThrow(
    /\/package could not be unpacked, which needs tar and bzip2.*\n.*\/missing could not be downloaded: status 404\n/,
  )
  expect(readdirSync(folder)).toEqual([])
})

it('downloads micromamba once', async () => {
  const file = await install()
  expect(readFileSync(file)).toEqual(program)
  expect(statSync(file).mode & 0o111).toBe(0o111)
  expect(await install()).toBe(file)
  expect(asked).toEqual(['/release', '/file'])
})

it.each([
  ['/other', 'has the wrong checksum'],
  ['/missing', 'could not be downloaded: status 404'],
  ['/loop', 'could not be downloaded: too many redirects'],
  ['/cut', 'could not be downloaded: aborted'],
])('keeps nothing if %s %s', async (path, message) => {
  await expect(install(path)).rejects.toThrow(`${path} ${message}`)
  expect(readdirSync(folder)).toEqual([])
})

it.each([
  ['HTTPS_PROXY', 'http://'],
  ['https_proxy', ''],
  ['HTTP_PROXY', 'http://'],
  ['npm_config_https_proxy', 'http://'],
  ['npm_config_proxy', 'http://'],
])('downloads through the proxy in %s', async (name, scheme) => {
  vi.stubEnv(name, `${scheme}${login}@127.0.0.1:${ports.proxy}`)
  vi.stubEnv('NO_PROXY', 'example.org,27.0.0.1,')
  expect(readFileSync(await install())).toEqual(program)
  expect(tunnels).toEqual(Array(2).fill(`127.0.0.1:${ports.releases}`))
})

it.each(['*', 'example.org, 127.0.0.1'])('bypasses the proxy with NO_PROXY=%s', async (exceptions) => {
  vi.stubEnv('HTTPS_PROXY', `http://${login}@127.0.0.1:${ports.proxy}`)
  vi.stubEnv('NO_PROXY', exceptions)
  await install()
  expect(tunnels).toEqual([])
})

it.each([
  ['http://ana:wrong@', 'status 407 Proxy Authentication Required'],
  ['socks5://ana:wrong@', 'only HTTP and HTTPS proxies are supported'],
])('names the proxy %s that failed, without its password', async (start, reason) => {
  vi.stubEnv('HTTPS_PROXY', `${start}127.0.0.1:${ports.proxy}`)
  await expect(install()).rejects.toThrow(`through the proxy 127.0.0.1:${ports.proxy}: ${reason}\n`)
})

it('says how to trust a company’s certificate', async () => {
  const trusted = getCACertificates()
  onTestFinished(() => setDefaultCACertificates(trusted))
  setDefaultCACertificates([])

  // Another host name than in the other tests, so that none of their connections is reused.
  const installation = ensureMicromamba(folder, { url: `https://localhost:${ports.releases}/file`, sha256 })

  await expect(installation).rejects.toThrow(/self-signed.*NODE_EXTRA_CA_CERTS and MAMBA_SSL_VERIFY/s)
})
