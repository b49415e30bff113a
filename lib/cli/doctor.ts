import { parseArgs } from 'node:util'
import { senderAddressOf } from '#domains/mail/rules'
import { checkBackupCopy, checkNewestBackup } from '#lib/cli/checks/backups'
import { checkCertificate, checkMailServer, checkPublicAddress, readSiteHealth } from '#lib/cli/checks/connections'
import { checkDkim, checkDmarc, checkDomainRecord, checkSpf, newResolver } from '#lib/cli/checks/dns'
import { type Finding, fine, printFindings, problem } from '#lib/cli/checks/finding'
import { checkDrawing, checkMemory, checkStartAtBoot } from '#lib/cli/checks/machine'
import { backupFolder, formatCliCommand, home, inContainer, root } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { runCommand } from '#lib/cli/command/steps'
import { otherSiteHint, readEnvOrThrow } from '#lib/cli/serve/site'
import type { Env } from '#lib/env'
import { settingProblemsOf } from '../env-rules.mjs'
import { readSystemdUnit } from './bootstrap/settings.mjs'

// npm run doctor: says what is wrong with a public site and what to do, and exits with 1 if it finds a problem. It changes nothing.

await runCommand(async () => {
  const { values } = parseArgs({ options: { 'dkim-selector': { type: 'string' } } })
  const env = readEnvOrThrow(null)
  if (env.mode === 'local' || !env.mailUrl)
    throw new Refusal(
      `SITE_URL is not set, so this site is not online. If this is your server, run: ${formatCliCommand('setup', '', { account: 'root' })}\n${otherSiteHint}`,
    )
  const dns = newResolver()
  const mailDomain = senderAddressOf(env.mailFrom).replace(/^.*@/, '')
  const dkim = checkDkim(dns, mailDomain, values['dkim-selector'])
  const hasProblem = await printFindings({
    Settings: checkSettings(env),
    Health: checkHealth(env),
    Domain: checkDomainRecord(dns, new URL(env.siteUrl).hostname),
    Certificate: checkCertificate(env.siteUrl),
    'Public address': checkPublicAddress(env.siteUrl),
    'Mail server': checkMailServer(env.mailUrl, env),
    ...(env.mailBroadcastUrl && {
      'Mail server for subscribers': checkMailServer(env.mailBroadcastUrl, env, { setting: 'MAIL_BROADCAST_URL' }),
    }),
    SPF: checkSpf(dns, mailDomain, dkim),
    DKIM: dkim,
    DMARC: checkDmarc(dns, mailDomain),
    Memory: checkMemory(home === root && !inContainer),
    Pictures: checkDrawing(),
    'Start at boot': checkStartAtBoot(),
    Backup: checkNewestBackup(backupFolder(env.mode), env),
    'Copy of the backup': checkBackupCopy(backupFolder(env.mode), env),
  })
  process.exitCode = hasProblem ? 1 : 0
})

async function checkSettings({ siteUrl, trustProxy }: Env): Promise<Finding> {
  // This command has the settings of the running site. Its file may have been edited since, and counts at the next start.
  const saved = readSystemdUnit(home, '/etc/systemd/system')
  const mistakes = saved ? settingProblemsOf({ ...saved, QUORUM_NEEDS_SITE_URL: 'yes' }) : []
  if (mistakes.length > 0) return problem(`The next start will fail. ${mistakes.join(' ')}`)
  return siteUrl.startsWith('https:') && trustProxy.length === 0
    ? problem('All visitors share one rate limit. Set TRUST_PROXY to your proxy’s address, such as 127.0.0.1,::1.')
    : fine('All are valid.')
}

async function checkHealth(env: Env): Promise<Finding> {
  const health = await readSiteHealth(env)
  if (!health?.status)
    return problem(`The site doesn’t answer on port ${env.port}. Start it, and read its log: journalctl -u quorum`)
  if (health.status === 'ok') return fine('The site runs, and passes its own checks.')
  const causes = health.problems?.map(({ title, advice }) => `${title}. ${advice}`).join(' ')
  return problem(causes || `The site is ${health.status}. See To do in Organize.`)
}
