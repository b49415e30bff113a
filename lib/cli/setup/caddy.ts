import { join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { isPortFree } from '#lib/db/embedded/port'
import { earlierDomainsIn } from '#lib/env'
import { writeCaddyFiles } from './caddy-files.ts'
import { proxyTextOf, readIfExists, redirectTextOf, setupMarker } from './files.ts'
import { parseDomain, type Settings } from './questions.ts'
import { runOrThrow, type SetupStep, succeeds } from './system.ts'

const folder = '/etc/caddy'
const mainFile = `${folder}/Caddyfile`
const siteFile = `${folder}/quorum.caddy`

/** Whether a program other than Caddy listens on port 80 or 443. */
export async function hasOtherProxy(): Promise<boolean> {
  if (await succeeds('systemctl', 'is-active', 'caddy')) return false
  return !(await isPortFree(80, '0.0.0.0')) || !(await isPortFree(443, '0.0.0.0'))
}

/** The block of a Caddyfile that serves this domain, without comments. Null if there is none. */
export function caddySiteOf(caddyfile: string, domain: string): string | null {
  const blocks = caddyfile.replace(/#.*/g, '').split(/^\}/m)
  return (
    blocks.find((block) =>
      block
        .split('{')[0]
        ?.split(/[\s,/:]+/)
        .includes(domain),
    ) ?? null
  )
}

/** The domains in the file that `setup` wrote: first the site's, then the earlier ones. */
function readServedDomains(): string[] {
  const text = readIfExists(siteFile)

  return (text.startsWith(setupMarker) && text.match(/^[\w.-]+(?= \{$)/gm)) || []
}

/** All domains that the site had before `domain`. If someone has edited SITE_URL, only Caddy still knows the last one. */
export function findEarlierDomains(domain: string, saved: Settings): string[] {
  const last = [parseDomain(saved.SITE_URL ?? ''), readServedDomains()[0]].flatMap((one) => one ?? [])

  return [...new Set([...earlierDomainsIn(saved), ...last])].filter((one) => one !== domain)
}

/** The step that makes Caddy serve the site. Throws a Refusal if that would replace someone else's configuration. */
export function caddyStep(domain: string, port: number, earlier = readServedDomains()): SetupStep {
  const edited = readIfExists(siteFile).startsWith(setupMarker) ? [] : [siteFile]

  for (const file of [mainFile, ...edited]) {
    const block = caddySiteOf(readIfExists(file), domain)
    if (!block) continue

    if (!new RegExp(`reverse_proxy \\S*:${port}\\b`).test(block))
      throw new Refusal(`${file} has another site at ${domain}. Remove it, or choose another domain.`)

    return {
      description: `Keep the site in ${file}, and start Caddy without logging failed requests`,
      run: () => restartCaddyWhenItDies().then(() => writeCaddyFiles(folder, null, loadFiles)),
    }
  }

  if (!(readIfExists(siteFile) || setupMarker).startsWith(setupMarker))
    throw new Refusal(`${siteFile} was not written by setup. Move it away, or keep it with --own-proxy.`)

  // An earlier domain may have another site by now.
  const redirected = earlier.filter((one) => one !== domain && !caddySiteOf(readIfExists(mainFile), one))
  const blocks = [proxyTextOf('Caddyfile', domain, port), ...redirected.map((one) => redirectTextOf(one, domain, port))]
  const redirects = redirected.length > 0 ? `, and redirect ${redirected.join(', ')} to it` : ''

  return {
    description: `Add ${domain} to Caddy, which gets the certificate and logs no failed requests${redirects}`,
    run: () => restartCaddyWhenItDies().then(() => writeCaddyFiles(folder, blocks.join(''), loadFiles)),
  }
}

/** Comes before a reload, on which Debian's Caddy 2.6.2 sometimes dies. */
async function restartCaddyWhenItDies(): Promise<void> {
  const dropIn = '/etc/systemd/system/caddy.service.d/quorum.conf'

  await runOrThrow('install', '-D', '-m', '644', join(root, 'lib/cli/deploy/caddy-restart.conf'), dropIn)
  await runOrThrow('systemctl', 'daemon-reload')
}

async function loadFiles(): Promise<void> {
  await runOrThrow('caddy', 'adapt', '--config', mainFile)
  await runOrThrow('systemctl', 'enable', 'caddy')
  await runOrThrow('systemctl', 'reload-or-restart', 'caddy')
}
