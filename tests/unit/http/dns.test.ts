import { lookup } from 'node:dns/promises'
import { expect, it } from 'vitest'
import { resolveHost } from '#lib/http/outgoing/dns'
import { aNameServer, type NameAnswer } from '#tests/support/network/name-server'

const loopback = [{ address: '127.0.0.1', family: 4 }]

/** Resolves a name of which the server says this. */
async function resolving(site: NameAnswer, org: NameAnswer = '127.0.0.1', patienceMs = 60_000) {
  const { servers } = await aNameServer((name) => (name === 'org' ? org : site))
  return resolveHost('site.example.org', { servers, timeoutMs: patienceMs }).catch((error) => error.code)
}

it.each([
  ['127.0.0.1', loopback],
  ['ipv4-only', loopback],
  ['unknown', 'ENOTFOUND'],
  ['no-address', 'ENOTFOUND'],
  ['failing', 'EAI_AGAIN'],
] as const)('resolves a name that is %s', async (site, result) => expect(await resolving(site)).toEqual(result))

it('gives up on a name server that is silent', async () => {
  expect(await resolving('silent', 'silent', 50)).toBe('EAI_AGAIN')
})

it('does not believe a name server that knows nothing of the internet', async () => {
  expect(await resolving('unknown', 'unknown')).toBe('EAI_AGAIN')
})

it('resolves other names while slow ones wait, also through the system', async () => {
  let slow: NameAnswer = 'silent'
  const { servers } = await aNameServer((name) => (name.startsWith('slow') ? slow : '127.0.0.1'))
  const resolve = (name: string) => resolveHost(`${name}.example.org`, { servers, timeoutMs: 60_000 })
  const waiting = Array.from({ length: 8 }, (_, at) => resolve(`slow${at}`))
  const others = Promise.all([resolve('quick'), lookup('localhost', 4)])
  expect(await Promise.race([others, ...waiting])).toEqual([loopback, loopback[0]])
  slow = '127.0.0.1'
  expect(await Promise.all(waiting)).toEqual(Array(8).fill(loopback))
})
