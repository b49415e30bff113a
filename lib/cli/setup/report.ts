import { describeOtherFolders } from '#lib/cli/checks/bucket'
import { printFindings } from '#lib/cli/checks/finding'
import { formatCliCommand, typedPath } from '#lib/cli/command/data-folder'
import { printStep } from '#lib/cli/command/steps'
import { lacksDailyCopy } from '#lib/db/backup/copy-state'
import { backupFolderOf } from '#lib/db/backup/process-backup-saver'
import type { Env } from '#lib/env'
import { earlierDomainsIn } from '#lib/env'
import { quoted } from '../bootstrap/command-line.mjs'
import { type Answers, domainOf } from './answers.ts'
import { isRecovery, proxyTextOf } from './files.ts'
import { isDeploy } from './questions.ts'
import { usualCausesOfNoAnswer, waitUntilReachable } from './reach.ts'
import { deployedBackup } from './starting-data.ts'
import { serviceDataFolder, settingsFile } from './system.ts'

// What `setup` says at its end.

function newLinkCommandOf({ organizerEmail }: Env): string {
  return formatCliCommand('organizer', isRecovery() ? 'YOUR-ADDRESS' : quoted(organizerEmail ?? ''), {
    account: 'quorum',
  })
}

export async function printWhatIsLeft(answers: Answers): Promise<void> {
  const { env, backup, ownProxy } = answers
  if (ownProxy) {
    const nginx = proxyTextOf('nginx.conf', domainOf(env), env.port)
    console.log(`First, let your proxy pass ${domainOf(env)} to 127.0.0.1:${env.port}. For nginx:\n${nginx}`)
  }

  if (backup && backup !== deployedBackup)
    console.log(`Delete ${typedPath(backup)} now: it has people’s data, and the site has its own backup.`)

  printAboutNewDomain(answers)
  await printAboutCopies(env)

  if (!isDeploy)
    console.log(`Keep a copy of ${settingsFile} in a safe place. If you use npm run deploy, run it now to save one.`)
  if (isDeploy) console.log(`For a new link to sign in: ${newLinkCommandOf(env)}`)
  console.log(`To check the site: ${formatCliCommand('doctor', '', { account: 'quorum' })}`)
  console.log(
    `A server that is down can’t tell you. Let an uptime monitor watch ${env.siteUrl}/api/health for "status":"ok".\n`,
  )
}

function printAboutNewDomain({ env, settings, saved, ownProxy }: Answers): void {
  const added = earlierDomainsIn(settings)
    .filter((domain) => !earlierDomainsIn(saved).includes(domain))
    .join(', ')
  if (!added) return

  console.log(`Keep ${added} pointing to this server, for links that were sent. See “A new domain” in docs/online.md.`)
  if (ownProxy)
    console.log(
      `Let your proxy redirect it to ${env.siteUrl} with 308, but still pass on /api/unsubscribe/ and /api/mail/inbound.`,
    )
}

async function printAboutCopies(env: Env): Promise<void> {
  if (lacksDailyCopy(env))
    console.log(
      `No daily copy leaves this server. To add a bucket: ${formatCliCommand('setup', '', { account: 'root' })}`,
    )

  for (const line of await describeOtherFolders(backupFolderOf(serviceDataFolder), env)) console.log(line)
}

/** Exits with 1 if visitors can't reach the site. With `--own-proxy` it only warns, since the operator may set that proxy up afterward. */
export async function reportWhetherReachable({ env, ownProxy }: Answers): Promise<void> {
  printStep(`checking that ${env.siteUrl} can be reached`)

  const finding = await (ownProxy ? waitUntilReachable(env.siteUrl, 0) : waitUntilReachable(env.siteUrl))
  await printFindings({ 'Public address': finding })
  if (finding.status === 'fine') return

  console.log(`\n${usualCausesOfNoAnswer(domainOf(env))}`)
  console.log(`The site keeps running. Once it opens, get a new link to sign in: ${newLinkCommandOf(env)}`)

  if (finding.status === 'problem' && !ownProxy) process.exitCode = 1
}
