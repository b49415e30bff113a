import { basename, join } from 'node:path'
import { checkDomainRecord, newResolver } from '#lib/cli/checks/dns'
import { type Finding, fine, printFindings, problem } from '#lib/cli/checks/finding'
import { checkMemory, judgeFreeSpace } from '#lib/cli/checks/machine'
import { Refusal } from '#lib/cli/command/refusal'
import type { PackageMetadata } from '#lib/cli/package/packed'
import type { Connection } from './connection.ts'
import type { Version } from './versions.ts'

/** What inspect.sh prints, by name. */
type Facts = Partial<Record<string, string>>

export type Server = {
  facts: Facts
  /** The site's folder. */
  folder: string
  /** The version of a site that is set up. Null until a first deploy has finished. */
  installed: Version | null
  /** The installed build, if it runs and a deploy has seen it answer. */
  servingBuild: string | null
  /** Whether an unfinished first deploy got far enough that its data may be restored. */
  hasBegunSetup: boolean
}

/** How to upgrade a site that deploy doesn't manage, by the `way` that it was installed. */
const otherWays = (folder: string): Facts => ({
  clone: `has a clone. To upgrade it, run there as root: cd ${folder} && sudo -u quorum git pull && systemctl reload-or-restart quorum`,
  container:
    'runs Quorum in a container. To upgrade it, run in its clone: git pull && docker compose up --build --wait. Without a clone, see docs/container.md.',
  unmanaged: `has a site in ${folder} that systemd doesn’t start. Finish its setup there: cd ${folder} && sudo npx quorum setup`,
})

/** Reads the server's state, and changes nothing. Throws a Refusal if deploy can't work there. */
export async function inspectServer(connection: Connection): Promise<Server> {
  const output = await connection.runScript(join(import.meta.dirname, 'inspect.sh'), /^way=/m)
  const facts: Facts = Object.fromEntries(
    [...output.matchAll(/^(\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]),
  )
  const { way = '', folder = '' } = facts
  const { text } = connection.address

  const otherWay = otherWays(folder)[way]
  if (otherWay) throw new Refusal(`Nothing was changed: ${text} ${otherWay}`)
  if (!facts.mayBecomeRoot) throw new Refusal(`${text} isn’t root, and the server has no sudo. Deploy as root.`)

  const installed = way === 'package' ? installedVersionOf(facts) : null
  const servingBuild = installed && installed.build === facts.answered ? installed.build : null
  return { facts, folder, installed, servingBuild, hasBegunSetup: way === 'unfinished' }
}

function installedVersionOf({ metadata, manifest, folder }: Facts): Version {
  if (!metadata || !manifest)
    throw new Refusal(
      `Nothing was changed: the package in ${folder} is missing or can’t be read. Install it by hand, as docs/operating.md says.`,
    )

  const { build, commit = null, hasChanges = false } = JSON.parse(metadata) as PackageMetadata
  return { build: basename(build), number: (JSON.parse(manifest) as { version: string }).version, commit, hasChanges }
}

/** Prints the findings, and throws a Refusal if one is a problem. A wrong record of `domain` only warns. */
export async function checkServer({ facts, folder, installed }: Server, domain = ''): Promise<void> {
  const bytesOf = (name: string) => Number(facts[name]) * 1024
  // A new server also gets npm, Node, PostgreSQL and Caddy.
  const neededBytes = facts.metadata || facts.hasBegun ? 1e9 : 3e9

  const hasProblem = await printFindings({
    ...(!installed && {
      System: checkSystem(facts),
      Memory: checkMemory(false, { memory: bytesOf('memory'), swap: bytesOf('swap') }),
    }),
    Disk: judgeFreeSpace(folder, bytesOf('free'), neededBytes),
    'Disk for data': judgeFreeSpace('/var/lib', bytesOf('freeForData'), 1e9),
  })
  if (
    domain &&
    (await printFindings({ Domain: checkDomainRecord(newResolver(), domain, facts.addresses?.split(' ')) }))
  )
    console.log('That record can wait. Once it is right, deploy again, and the site opens.')

  if (hasProblem) throw new Refusal('Nothing was changed. Fix the problem above, and run the same command again.')
}

const oldestSystems: Partial<Record<string, number>> = { debian: 12, ubuntu: 24.04 }

/** Debian's next release has no number yet. */
function checkSystem({ system = '', release, systemName, systemd }: Facts): Finding {
  const oldest = oldestSystems[system]
  const isSupported = oldest !== undefined && (!release || Number(release) >= oldest)

  return isSupported && systemd
    ? fine(`${systemName}.`)
    : problem(`This is ${systemName}${systemd ? '' : ' without systemd'}. Use Debian 12 or Ubuntu 24.04, or newer.`)
}
