import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { makeStaticFileHandler } from '#lib/http/server/static-files'

const stored = 'let tea = 1\n'.repeat(1_000)
const script = `//# allFunctionsCalledOnLoad\n${stored}`
let builds: string
let server: Server

beforeAll(async () => {
  builds = mkdtempSync(join(tmpdir(), 'quorum-static-'))
  const files = {
    'new/static/chunks/a.js': stored,
    'new/static/chunks/later.js': stored,
    'new/static/media/b.woff2': 'font',
    'old/static/chunks/c.css': 'p {}',
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(builds, path, '..'), { recursive: true })
    writeFileSync(join(builds, path), text)
  }
  server = createServer(makeStaticFileHandler(join(builds, 'new'), builds))
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
})

afterAll(() => {
  server.close()
  rmSync(builds, { recursive: true })
})

async function ask(file: string, headers: Record<string, string> = {}) {
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/_next/static/${file}`
  const answer = await fetch(address, { headers })
  const {
    'content-encoding': encoding,
    'content-length': length,
    'cache-control': cache,
  } = Object.fromEntries(answer.headers)
  return { status: answer.status, encoding, cache, length: Number(length), text: await answer.text() }
}

it('compresses scripts for clients that read gzip, and no fonts', async () => {
  const cache = 'public, max-age=31536000, immutable'
  const plain = { status: 200, encoding: undefined, cache, length: script.length, text: script }
  expect(await ask('chunks/a.js', { 'accept-encoding': 'identity' })).toEqual(plain)
  const small = { ...plain, encoding: 'gzip', length: gzipSync(script).length }
  expect(await ask('chunks/a.js', { 'accept-encoding': 'gzip, deflate' })).toEqual(small)
  expect(await ask('media/b.woff2')).toMatchObject({ encoding: undefined, text: 'font' })
})

it('sends Brotli once it is ready, unless the client refuses it', async () => {
  const brotli = { encoding: 'br', length: brotliCompressSync(script).length, text: script }
  const askWith = (encodings: string) => ask('chunks/later.js', { 'accept-encoding': encodings })

  expect(await askWith('gzip, deflate, br')).toMatchObject({ encoding: 'gzip', text: script })
  await expect.poll(() => askWith('gzip, deflate, br'), { timeout: 30_000 }).toMatchObject(brotli)
  expect(await askWith('GZIP;q=0.5, br; q=0')).toMatchObject({ encoding: 'gzip' })
  expect(await askWith('gzip;q=0.0')).toMatchObject({ encoding: undefined })
})

it('serves files of earlier builds, and refuses unknown ones', async () => {
  expect(await ask('chunks/c.css')).toMatchObject({ status: 200, text: 'p {}' })
  expect(await ask('chunks/none.js')).toMatchObject({ status: 404, text: 'Not Found', cache: 'no-store' })
  expect(await ask('chunks')).toMatchObject({ status: 404, text: 'Not Found' })
})
