import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os'
import type { Env } from '#lib/env'

/** The URL of a local-mode site on the LAN. Null if HOST does not open it to the network. */
export function lanSiteUrl(env: Env, networks: typeof networkInterfaces = networkInterfaces): string | null {
  const open = env.mode === 'local' && (env.host === '0.0.0.0' || env.host === '::')
  const address = open ? lanAddress(networks()) : undefined
  return address ? `http://${address}:${env.port}` : null
}

/** The URL to share with others: the one on the LAN if there is one, or else the site's own. */
export function shareableSiteUrl(env: Env): string {
  return lanSiteUrl(env) ?? env.siteUrl
}

function lanAddress(networks: NodeJS.Dict<NetworkInterfaceInfo[]>): string | undefined {
  const all = Object.values(networks).flatMap((list) => list ?? [])
  return all.find(({ family, internal }) => family === 'IPv4' && !internal)?.address
}
