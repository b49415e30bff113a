import { BlockList, isIP, type LookupFunction } from 'node:net'
import type { Resolve } from './dns.ts'

/** The special-purpose ranges of IPv4 (RFC 6890): private networks, this machine, cloud metadata, tests, multicast. */
const special4 = [
  ...['0.0.0.0/8', '10.0.0.0/8', '100.64.0.0/10', '127.0.0.0/8', '169.254.0.0/16', '172.16.0.0/12', '192.0.0.0/24'],
  ...['192.0.2.0/24', '192.88.99.0/24', '192.168.0.0/16', '198.18.0.0/15', '198.51.100.0/24', '203.0.113.0/24'],
  ...['224.0.0.0/4', '240.0.0.0/4'],
]
/** In IPv6, only 2000::/3 is public, except for these: protocols that embed an IPv4 address, and documentation. */
const special6 = ['2001::/23', '2001:db8::/32', '2002::/16', '3fff::/20']

function blockListOf(subnets: readonly string[], family: 'ipv4' | 'ipv6'): BlockList {
  const list = new BlockList()
  for (const subnet of subnets) {
    const [address = '', bits] = subnet.split('/')
    list.addSubnet(address, Number(bits), family)
  }
  return list
}

const refused4 = blockListOf(special4, 'ipv4')
const refused6 = blockListOf(special6, 'ipv6')
const public6 = blockListOf(['2000::/3'], 'ipv6')

export function isPublicAddress(address: string): boolean {
  if (isIP(address) === 4) return !refused4.check(address, 'ipv4')
  return isIP(address) === 6 && public6.check(address, 'ipv6') && !refused6.check(address, 'ipv6')
}

/** Matches host names without a dot, and those in top-level domains that are not in the public DNS. */
const privateName = /(?:^[^.]+|\.(?:localhost|local|internal|lan|home\.arpa|onion))\.?$/

/** Whether a URL's `hostname` shows, without a lookup, that it is not on the public internet. */
export function isPrivateHost(hostname: string, allows = isPublicAddress): boolean {
  const host = hostname.replace(/^\[|\]$/g, '')
  return isIP(host) ? !allows(host) : privateName.test(host)
}

export function notPublicError(): Error {
  return Object.assign(new Error('This address is not on the public internet.'), { code: 'NOT_PUBLIC' })
}

/**
 * A `lookup` for Node's HTTP client that fails unless all of the host's IP addresses are allowed. The client connects
 * to the addresses that were checked, which prevents DNS rebinding. Node doesn't call it if the host is an IP address.
 */
export function addressCheckingLookup(allows: (address: string) => boolean, resolve: Resolve): LookupFunction {
  return (hostname, options, callback) => {
    resolve(hostname).then(
      (found) => {
        const [first] = found
        if (!first || !found.every(({ address }) => allows(address))) return callback(notPublicError(), [])
        if (options.all) callback(null, found)
        else callback(null, first.address, first.family)
      },
      (error) => callback(error, []),
    )
  }
}
