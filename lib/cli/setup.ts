import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { checkMailServer } from '#lib/cli/checks/connections'
import { checkDomainRecord, newResolver } from '#lib/cli/checks/dns'
import { type Finding, fine, printFindings, problem } from '#lib/cli/checks/finding'
import { checkFreeSpace, checkMemory, hasSystemd } from '#lib/cli/checks/machine'
import { formatCliCommand, home, typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { readEnvOrThrow } from '#lib/cli/serve/site'
import { caddyStep, hasOtherProxy } from '#lib/cli/setup/caddy'
import { proxyTextOf, readIfExists } from '#lib/cli/setup/files'
import {
  type Ask,
  askForSettings,
  askInTerminal,
  type Flags,
  isDeploy,
  nothingChanged,
  readFlags,
  type Settings,
} from '#lib/cli/setup/questions'
import { usualCausesOfNoAnswer, waitUntilReachable } from '#lib/cli/setup/reach'
import {
  aptSteps,
  installSteps,
  makeSignInLink,
  organizerSteps,
  refuseToLeaveDataBehind,
  requireUsableFolderAndUnit,
  resetFileOwners,
  restartSite,
  restoreSteps,
} from '#lib/cli/setup/service'
import {
  isClone,
  runAsSite,
  type SetupStep,
  settingsFile,
  succeeds,
  unfinishedDeployFolder,
  uploadedBackupName,
} from '#lib/cli/setup/system'
import { isPortFree } from '#lib/db/embedded/port'
import type { Env } from '#lib/env'
import { quoted } from './bootstrap/command-line.mjs'
import { readEnvironmentText } from './bootstrap/env-file.mjs'
import { siteVariableNames } from './bootstrap/settings.mjs'

// npm run setup: puts the site online on Debian or Ubuntu, with systemd and Caddy. A second run repairs or changes it.

/** What `setup` was told, and what it found on this server. */
type Answers = { flags: Flags; settings: Settings; env: Env; backup: string; ownProxy: boolean; savedPort: number }

await runCommand(async () => {
  const flags = readFlags(process.argv.slice(2))
  requireRootOnDebian()
  requireUsableFolderAndUnit()
  await resetFileOwners()

  const isInteractive = Boolean(process.stdin.isTTY) && !flags.yes
  const ask: Ask = isInteractive ? askInTerminal : async (_question, suggestion) => suggestion
  const answers = await askQuestions(flags, ask, isInteractive)
  const steps = await planSteps(answers)

  await checkServer(answers)
  printPlan(answers.env, steps)
  if (flags['dry-run']) return

  if (!flags.yes && !/^y/i.test(await ask('Go ahead? (yes or no)', 'no')))
    throw new Refusal(isDeploy ? nothingChanged : `${nothingChanged} To go ahead without questions, add --yes.`)

  for (const step of steps) await runStep(step)

  // A deploy ends with the link, so it is made here and printed last.
  const link = isDeploy ? makeSignInLink(answers.settings) : null

  printWhatIsLeft(answers)
  // Before the wait, which people interrupt. From here on, a deploy upgrades the site.
  rmSync(unfinishedDeployFolder, { recursive: true, force: true })
  await reportWhetherReachable(answers)

  if (link)
    console.log(
      `\nYour site is at ${answers.env.siteUrl}\nThis link signs you in, once, within ten minutes:\n\n${link}\n`,
    )
})

/** This command with its arguments. Without `--backup` or `--env-file`, a second run would start an empty site. */
function repeatCommand(settings = ''): string {
  const { QUORUM_ENV_FILE: file } = process.env
  const args = [...process.argv.slice(2), ...(file ? [`--env-file=${file}`] : [])]

  return formatCliCommand('setup', args.map(quoted).join(' '), { account: 'root', settings })
}

/** How to go on after a failure. */
function runAgain(): string {
  return isDeploy ? 'run the same command again.' : `run setup again: ${repeatCommand()}`
}

function requireRootOnDebian(): void {
  if (!existsSync('/etc/debian_version') || !hasSystemd())
    throw new Refusal(
      'setup needs Debian or Ubuntu with systemd. For other systems, docs/operating.md has the manual way.',
    )

  if (process.getuid?.() !== 0) throw new Refusal(`Run this as root: ${repeatCommand()}`)
}

async function askQuestions(flags: Flags, ask: Ask, isInteractive: boolean): Promise<Answers> {
  const saved = readEnvironmentText(readIfExists(settingsFile))
  const isFirstRun = isDeploy || !(await succeeds('systemctl', 'is-enabled', 'quorum'))

  const settings = await askForSettings(flags, withEnvironment(saved), ask, {
    isFirstRun,
    ...(isInteractive && { tryMailServer: checkMailServer }),
  })
  const env = readEnvOrThrow(null, settings)

  const backup =
    flags.backup ??
    findUploadedBackup() ??
    (isFirstRun && !isDeploy ? await ask('A backup to start from (optional)', '') : '')
  if (!backup) refuseToLeaveDataBehind(settings)

  if (flags['own-proxy']) settings.SETUP_PROXY = 'own'
  const ownProxy = settings.SETUP_PROXY === 'own' || (await hasOtherProxy())

  return { flags, settings, env, backup, ownProxy, savedPort: Number(saved.PORT || 3000) }
}

/** The backup of a first deploy. It also counts if someone finishes that deploy by hand. */
function findUploadedBackup(): string | undefined {
  const file = join(unfinishedDeployFolder, uploadedBackupName)
  return existsSync(file) ? file : undefined
}

function domainOf({ siteUrl }: Env): string {
  return new URL(siteUrl).hostname
}

async function planSteps({ flags, settings, env, backup, ownProxy }: Answers): Promise<SetupStep[]> {
  return [
    // This comes first, because a mail server may accept the sign-in and still refuse the sender.
    { description: `Send a test email to ${env.organizerEmail}`, run: () => sendTestEmail(env) },
    ...(await aptSteps(!ownProxy)),
    ...installSteps(settings),
    ...(backup ? await restoreSteps(settings, typedPath(backup)) : []),
    {
      description: `Start the site, now and at each boot${isClone ? '. Its first build takes minutes' : ''}`,
      run: () => restartSite(env),
    },
    ...(ownProxy ? [] : [caddyStep(domainOf(env), env.port)]),
    { description: `Make a backup${env.backupCopy ? ', and copy it' : ''}`, run: () => runAsSite(settings, 'backup') },
    ...(isDeploy ? [] : organizerSteps(settings, flags.organizer !== undefined)),
  ]
}

/** Prints the findings, and throws a Refusal if one is a problem. */
async function checkServer({ env, savedPort, ownProxy }: Answers): Promise<void> {
  console.log()

  const hasProblem = await printFindings({
    Memory: checkMemory(isClone),
    Disk: checkFreeSpace(home, 1e9),
    'Disk for data': checkFreeSpace('/var/lib', 1e9),
    Ports: checkPorts(env, savedPort, ownProxy),
    'Mail server': checkMailServer(env.mailUrl ?? '', env),
  })

  // A missing record doesn't stop the setup: Caddy keeps asking for the certificate until the record is there.
  await printFindings({ Domain: checkDomainRecord(newResolver(), domainOf(env)) })

  if (hasProblem) throw new Refusal(`${nothingChanged} Fix the problem above, and ${runAgain()}`)
}

function printPlan({ siteUrl }: Env, steps: SetupStep[]): void {
  const lines = steps.map(({ description }, at) => `  ${at + 1}. ${description}`)

  console.log(`\nThe plan for ${siteUrl}:\n${lines.join('\n')}\n`)
}

async function runStep({ description, run }: SetupStep): Promise<void> {
  printStep(description)

  await run().catch((error: Error) => {
    throw new Refusal(
      `This step failed: ${description}.\n${error.message}\n\n` +
        `The steps before it are kept. Fix that, and ${runAgain()}`,
    )
  })
}

function newLinkCommandOf({ organizerEmail }: Env): string {
  return formatCliCommand('organizer', quoted(organizerEmail ?? ''), { account: 'quorum' })
}

function printWhatIsLeft({ env, backup, ownProxy }: Answers): void {
  if (ownProxy) {
    const nginx = proxyTextOf('nginx.conf', domainOf(env), env.port)
    console.log(`First, let your proxy pass ${domainOf(env)} to 127.0.0.1:${env.port}. For nginx:\n${nginx}`)
  }

  if (backup && backup !== findUploadedBackup())
    console.log(`Delete ${typedPath(backup)} now: it has people’s data, and the site has its own backup.`)

  console.log(`Keep a copy of ${settingsFile} in a safe place.`)
  if (isDeploy) console.log(`For a new link to sign in: ${newLinkCommandOf(env)}`)
  console.log(`To check the site: ${formatCliCommand('doctor', '', { account: 'quorum' })}\n`)
}

/** Exits with 1 if visitors can't reach the site. It only warns with an own proxy, or in a deploy: either may be new. */
async function reportWhetherReachable({ env, ownProxy }: Answers): Promise<void> {
  printStep(`checking that ${env.siteUrl} can be reached`)

  const finding = await (ownProxy ? waitUntilReachable(env.siteUrl, 0) : waitUntilReachable(env.siteUrl))
  await printFindings({ 'Public address': finding })
  if (finding.status === 'fine') return

  console.log(`\n${usualCausesOfNoAnswer(domainOf(env))}`)
  console.log(`The site keeps running. Once it opens, get a new link to sign in: ${newLinkCommandOf(env)}`)

  if (finding.status === 'problem' && !ownProxy && !isDeploy) process.exitCode = 1
}

/** Adds the settings of the environment and of --env-file to the saved ones. A saved secret always stays. */
function withEnvironment(saved: Settings): Settings {
  const { NEXTAUTH_SECRET: given } = process.env
  if (given && saved.NEXTAUTH_SECRET && given !== saved.NEXTAUTH_SECRET)
    console.warn(`The secret in ${settingsFile} stays. To use another, edit that file.`)
  const names = siteVariableNames.filter(
    (name) => process.env[name] && name !== 'QUORUM_DATA' && !(name === 'NEXTAUTH_SECRET' && saved[name]),
  )
  return { ...saved, ...Object.fromEntries(names.map((name) => [name, process.env[name] ?? ''])) }
}

async function checkPorts({ host, port }: Env, savedPort: number, ownProxy: boolean): Promise<Finding> {
  const isUsedByThisSite = port === savedPort && (await succeeds('systemctl', 'is-active', 'quorum'))
  if (!isUsedByThisSite && !(await isPortFree(port, host)))
    return problem(`Another program listens on ${port}. Stop it, or ${otherPortAdvice(port + 1)}`)

  return fine(
    `The site gets ${port}, and ${ownProxy ? 'your own proxy keeps' : 'Caddy gets'} 80 and 443. Open those two in your firewall.`,
  )
}

function otherPortAdvice(port: number): string {
  return isDeploy ? `put PORT=${port} into a file, and add --env-file=FILE.` : `run: ${repeatCommand(`PORT=${port}`)}`
}

async function sendTestEmail({ mailUrl, mailFrom, organizerEmail, siteUrl }: Env): Promise<void> {
  const mail = {
    from: mailFrom,
    to: organizerEmail ?? '',
    subject: 'Test email from Quorum',
    text: `It works: emails from ${siteUrl} reach you.`,
  }
  const { status, text } = await checkMailServer(mailUrl ?? '', { siteUrl }, { mail })
  if (status !== 'fine') throw new Refusal(text)
  printStep(text)
}
