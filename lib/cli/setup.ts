import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { checkMailServer } from '#lib/cli/checks/connections'
import { checkDomainRecord, newResolver } from '#lib/cli/checks/dns'
import { type Finding, fine, printFindings, problem } from '#lib/cli/checks/finding'
import { checkFreeSpace, checkMemory, hasSystemd } from '#lib/cli/checks/machine'
import { readEnvOrThrow } from '#lib/cli/serve/site'
import { caddyStep, hasOtherProxy } from '#lib/cli/setup/caddy'
import { proxyTextOf, readIfExists } from '#lib/cli/setup/files'
import { type Ask, askForSettings, askInTerminal, readFlags, type Settings } from '#lib/cli/setup/questions'
import {
  aptSteps,
  installSteps,
  organizerSteps,
  refuseToLeaveDataBehind,
  requireUsableFolderAndUnit,
  resetFileOwners,
  restartSite,
  restoreSteps,
} from '#lib/cli/setup/service'
import { isClone, runAsSite, type SetupStep, settingsFile, succeeds } from '#lib/cli/setup/system'
import { isPortFree } from '#lib/db/embedded/port'
import { type Env, environmentNames } from '#lib/env'
import { readEnvironmentText } from './bootstrap/env-file.mjs'
import { formatCliCommand, home } from './data-folder.ts'
import { Refusal } from './refusal.ts'
import { printStep, runCommand } from './steps.ts'

// npm run setup: puts the site online on Debian or Ubuntu, with systemd and Caddy. A second run repairs or changes it.

await runCommand(async () => {
  const flags = readFlags(process.argv.slice(2))
  if (!existsSync('/etc/debian_version') || !hasSystemd())
    throw new Refusal(
      'setup needs Debian or Ubuntu with systemd. For other systems, docs/operating.md has the manual way.',
    )
  if (process.getuid?.() !== 0) throw new Refusal(`Run this as root: sudo ${formatCliCommand('setup')}`)
  requireUsableFolderAndUnit()
  await resetFileOwners()

  const ask: Ask = process.stdin.isTTY && !flags.yes ? askInTerminal : async (_question, suggestion) => suggestion
  const saved = readEnvironmentText(readIfExists(settingsFile))
  const settings = await askForSettings(flags, withEnvironment(saved), ask)
  const env = readEnvOrThrow(null, settings)
  const domain = new URL(env.siteUrl).hostname
  const isUnitEnabled = await succeeds('systemctl', 'is-enabled', 'quorum')
  const backup = flags.backup ?? (isUnitEnabled ? '' : await ask('A backup to start from (optional)', ''))
  if (!backup) refuseToLeaveDataBehind(settings)
  if (flags['own-proxy']) settings.SETUP_PROXY = 'own'
  const ownProxy = settings.SETUP_PROXY === 'own' || (await hasOtherProxy())
  const steps: SetupStep[] = [
    ...(await aptSteps(!ownProxy)),
    ...installSteps(settings),
    ...(backup ? await restoreSteps(settings, resolve(home, backup)) : []),
    {
      description: `Start the site, now and at each boot${isClone ? '. Its first build takes minutes' : ''}`,
      run: () => restartSite(env),
    },
    ...(ownProxy ? [] : [caddyStep(domain, env.port)]),
    { description: `Make a backup${env.backupCopy ? ', and copy it' : ''}`, run: () => runAsSite(settings, 'backup') },
    { description: `Send a test email to ${env.organizerEmail}`, run: () => sendTestEmail(env) },
    ...organizerSteps(settings, flags.organizer !== undefined),
  ]

  console.log()
  const hasProblem = await printFindings({
    Memory: checkMemory(isClone),
    Disk: checkFreeSpace(home, 1e9),
    'Disk for data': checkFreeSpace('/var/lib', 1e9),
    Ports: checkPorts(env, Number(saved.PORT || 3000), ownProxy),
  })
  // A missing record doesn't stop the setup: Caddy keeps asking for the certificate until the record is there.
  await printFindings({ Domain: checkDomainRecord(newResolver(), domain) })
  if (hasProblem) throw new Refusal('Nothing was changed. Fix the problem above, and run setup again.')
  console.log(
    `\nThe plan for ${env.siteUrl}:\n${steps.map(({ description }, at) => `  ${at + 1}. ${description}`).join('\n')}\n`,
  )
  if (flags['dry-run']) return
  if (!flags.yes && !/^y/i.test(await ask('Go ahead? (yes or no)', 'no')))
    throw new Refusal('Nothing was changed. To go ahead without questions, add --yes.')

  for (const { description, run } of steps) {
    printStep(description)
    await run().catch((error: Error) => {
      throw new Refusal(
        `This step failed: ${description}.\n${error.message}\n\nFix that, and run setup again. Your data and secret are kept.`,
      )
    })
  }
  if (ownProxy)
    console.log(
      `First, let your proxy pass ${domain} to 127.0.0.1:${env.port}. For nginx:\n${proxyTextOf('nginx.conf', domain, env.port)}`,
    )
  if (backup) console.log(`Delete ${backup} now: it has people’s data, and the site has its own backup.`)
  console.log(
    `Keep a copy of ${settingsFile} in a safe place. To check the site: sudo -u quorum ${formatCliCommand('doctor')}`,
  )
})

/** Adds the settings of the environment and of --env-file to the saved ones. A saved secret always stays. */
function withEnvironment(saved: Settings): Settings {
  const { NEXTAUTH_SECRET: given } = process.env
  if (given && saved.NEXTAUTH_SECRET && given !== saved.NEXTAUTH_SECRET)
    console.warn(`The secret in ${settingsFile} stays. To use another, edit that file.`)
  const names = environmentNames.filter(
    (name) => process.env[name] && name !== 'QUORUM_DATA' && !(name === 'NEXTAUTH_SECRET' && saved[name]),
  )
  return { ...saved, ...Object.fromEntries(names.map((name) => [name, process.env[name] ?? ''])) }
}

async function checkPorts({ host, port }: Env, savedPort: number, ownProxy: boolean): Promise<Finding> {
  const isUsedByThisSite = port === savedPort && (await succeeds('systemctl', 'is-active', 'quorum'))
  if (!isUsedByThisSite && !(await isPortFree(port, host)))
    return problem(`Another program listens on ${port}. Stop it, or run: PORT=${port + 1} ${formatCliCommand('setup')}`)
  return fine(
    `The site gets ${port}, and ${ownProxy ? 'your own proxy keeps' : 'Caddy gets'} 80 and 443. Open those two in your firewall.`,
  )
}

async function sendTestEmail({ mailUrl, mailFrom, organizerEmail, siteUrl }: Env): Promise<void> {
  const mail = {
    from: mailFrom,
    to: organizerEmail ?? '',
    subject: 'Test email from Quorum',
    text: `It works: emails from ${siteUrl} reach you.`,
  }
  const { status, text } = await checkMailServer(mailUrl ?? '', mail)
  if (status !== 'fine') throw new Refusal(text)
  printStep(text)
}
