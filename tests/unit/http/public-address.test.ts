import type { LookupAddress } from 'node:dns'
import { expect, it } from 'vitest'
import { addressCheckingLookup, isPrivateHost, isPublicAddress } from '#lib/http/outgoing/public-ip-check'

it.each([
  ...['0.0.0.0', '10.1.2.3', '100.64.0.1', '127.0.0.1', '127.8.8.8', '169.254.169.254', '172.16.0.1', '172.31.255.255'],
  ...[
    '192.0.0.1',
    '192.0.2.1',
    '192.168.1.1',
    '198.18.0.1',
    '198.51.100.1',
    '203.0.113.1',
    '224.0.0.1',
    '255.255.255.255',
  ],
  ...['::', '::1', '::ffff:127.0.0.1', '::ffff:8.8.8.8', '64:ff9b::7f00:1', 'fe80::1', 'fc00::1', 'fd12::1', 'ff02::1'],
  ...['2001::1', '2001:db8::1', '2002:7f00:1::', '3fff::1', '', 'localhost'],
])('does not count %s as public', (address) => expect(isPublicAddress(address)).toBe(false))

it.each(['8.8.8.8', '172.32.0.1', '192.169.0.1', '2606:4700::1111', '2a00:1450::1'])('counts %s as public', (address) =>
  expect(isPublicAddress(address)).toBe(true),
)

it('knows the hosts that exist only on a private network', () => {
  const hosts = ['10.0.0.7', '[::1]', 'chat', 'localhost.', 'a.localhost', 'nas.local', 'a.internal', 'a.home.arpa']
  const others = ['example.org', 'local.example.org.', '8.8.8.8', '[2606:4700::1111]']
  expect([...hosts, ...others].filter((host) => isPrivateHost(host))).toEqual(hosts)
})

/** Looks up a name that has these addresses. No name server is asked. */
function lookUp(addresses: string[], all = true): Promise<unknown> {
  const found = addresses.map((address): LookupAddress => ({ address, family: address.includes(':') ? 6 : 4 }))
  const resolve = async () => found
  return new Promise((done, fail) =>
    addressCheckingLookup(isPublicAddress, resolve)('hooks.example.org', { all }, (error, address) =>
      error ? fail(error) : done(address),
    ),
  )
}

it('returns the addresses of a name only if all are public', async () => {
  expect(await lookUp(['8.8.8.8', '2606:4700::1111'])).toHaveLength(2)
  expect(await lookUp(['8.8.8.8'], false)).toBe('8.8.8.8')
  for (const addresses of [['127.0.0.1'], ['8.8.8.8', '10.0.0.1'], ['::1'], []])
    await expect(lookUp(addresses)).rejects.toMatchObject({ code: 'NOT_PUBLIC' })
})
