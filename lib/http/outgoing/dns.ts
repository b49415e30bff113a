// This file avoids Node's default DNS lookup, which runs in the thread pool, two names at a time, and cannot be
// canceled. Two slow host names would block all other lookups, including the database's.
import type { LookupAddress } from 'node:dns'
import { lookup, Resolver } from 'node:dns/promises'

export type Resolve = (name: string) => Promise<LookupAddress[]>

/** How long to wait for the IPv6 answer after the IPv4 answer, in ms. Some name servers never answer for IPv6. */
const ipv6Ms = 250

const isNameNotFound = (answer: PromiseSettledResult<unknown>) =>
  answer.status === 'rejected' && ['ENOTFOUND', 'ENODATA'].includes(answer.reason.code)

/**
 * Looks up a name in DNS, outside the thread pool. Ignores /etc/hosts and search domains.
 * @throws an error with the `code` ENOTFOUND if the name has no address, or EAI_AGAIN if we can't tell
 */
export async function resolveHost(
  name: string,
  { servers, timeoutMs = 4_000 }: { servers?: string[]; timeoutMs?: number } = {},
): Promise<LookupAddress[]> {
  const resolver = new Resolver({ timeout: 1_000, tries: 4 })
  if (servers) resolver.setServers(servers)
  const cancelIn = (ms: number) => setTimeout(() => resolver.cancel(), ms)
  const timers = [cancelIn(timeoutMs)]
  try {
    const answers = await Promise.allSettled([
      resolver.resolve4(name).then((addresses) => {
        timers.push(cancelIn(ipv6Ms))
        return addresses.map((address) => ({ address, family: 4 }))
      }),
      resolver.resolve6(name).then((addresses) => addresses.map((address) => ({ address, family: 6 }))),
    ])
    const found = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []))
    if (found.length > 0) return found
    // An offline name server may report every name as unknown, so trust "not found" only if it can resolve `org`.
    const isSure = answers.every(isNameNotFound) && (await resolver.resolveNs('org').catch(() => [])).length > 0
    throw Object.assign(new Error('The name could not be resolved.'), { code: isSure ? 'ENOTFOUND' : 'EAI_AGAIN' })
  } finally {
    for (const timer of timers) clearTimeout(timer)
  }
}

const running = new Map<string, Promise<LookupAddress[]>>()

/** Uses the system's resolver for a host in the operator's network. Concurrent lookups of a name share one thread. */
export function resolveInternalHost(name: string): Promise<LookupAddress[]> {
  const found = running.get(name) ?? lookup(name, { all: true }).finally(() => running.delete(name))
  running.set(name, found)
  return found
}
