import { parseArgs } from 'node:util'
import { senderAddressOf } from '#domains/mail/rules'
import { isOnLoopback } from '#domains/mail/rules-smtp-options'
import { checkBackupCopy, checkNewestBackup } from '#lib/cli/checks/backups'
import { checkBucket } from '#lib/cli/checks/bucket'
import { checkCertificate, checkMailServer, checkPublicAddress, readSiteHealth } from '#lib/cli/checks/connections'
import { checkDkim, checkDmarc, checkDomainRecord, checkReverseDns, checkSpf, newResolver } from '#lib/cli/checks/dns'
import { type Finding, fine, printFindings, problem } from '#lib/cli/checks/finding'
import { checkDrawing, checkMemory, checkNode, checkStartAtBoot, isDebianWithSystemd } from '#lib/cli/checks/machine'
import { backupFolder, formatCliCommand, home, inContainer, root } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { runCommand } from '#lib/cli/command/steps'
import { otherSiteHint, readEnvOrThrow } from '#lib/cli/serve/site'
import { checkSecurityUpdates } from '#lib/cli/setup/apt'
import type { Env } from '#lib/env'
import { zoneRulesVersion } from '#lib/time/zone-rules'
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
    ...(isOnLoopback(new URL(env.mailUrl)) && { 'Reverse DNS': checkReverseDns(dns, new URL(env.siteUrl).hostname) }),
    SPF: checkSpf(dns, mailDomain, dkim),
    DKIM: dkim,
    DMARC: checkDmarc(dns, mailDomain),
    Memory: checkMemory(home === root && !inContainer),
    Node: checkNode(),
    Pictures: checkDrawing(),
    'Time zones': Promise.resolve(fine(`The rules are version ${zoneRulesVersion}. Upgrading Quorum renews them.`)),
    'Start at boot': checkStartAtBoot(),
    ...(isDebianWithSystemd() && { 'Security updates': checkSecurityUpdates() }),
    Backup: checkNewestBackup(backupFolder(env.mode), env),
    ...(env.backupBucket && { Bucket: checkBucket(backupFolder(env.mode), env.backupBucket, env) }),
    ...((env.backupCopy || !env.backupBucket) && {
      'Copy of the backup': checkBackupCopy(backupFolder(env.mode), env),
    }),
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
