import { rmSync } from 'node:fs'
import { tryBucket } from '#lib/cli/checks/bucket'
import { checkMailServer } from '#lib/cli/checks/connections'
import { checkDomainRecord, newResolver } from '#lib/cli/checks/dns'
import { type Finding, fine, printFindings, problem } from '#lib/cli/checks/finding'
import { checkFreeSpace, checkMemory, isDebianWithSystemd } from '#lib/cli/checks/machine'
import { formatCliCommand, home, typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { readEnvOrThrow } from '#lib/cli/serve/site'
import { type Answers, domainOf } from '#lib/cli/setup/answers'
import { securityUpdatesStep } from '#lib/cli/setup/apt'
import { askForBucket, isSameBucket } from '#lib/cli/setup/bucket-questions'
import { caddyStep, findEarlierDomains, hasOtherProxy } from '#lib/cli/setup/caddy'
import { isRecovery, readStartingSettings } from '#lib/cli/setup/files'
import {
  type Ask,
  askForSettings,
  askInTerminal,
  confirm,
  type Flags,
  isDeploy,
  mayAsk,
  nothingChanged,
  readFlags,
  type Settings,
} from '#lib/cli/setup/questions'
import { printWhatIsLeft, reportWhetherReachable } from '#lib/cli/setup/report'
import {
  aptSteps,
  installSteps,
  makeSignInLink,
  markOrganizerAsMade,
  organizerSteps,
  requireUsableFolderAndUnit,
  resetFileOwners,
  restartSite,
} from '#lib/cli/setup/service'
import { confirmLeavingCopies, obtainBackup, refuseToLeaveDataBehind, restoreSteps } from '#lib/cli/setup/starting-data'
import {
  isClone,
  runAsSite,
  type SetupStep,
  settingsFile,
  succeeds,
  unfinishedDeployFolder,
} from '#lib/cli/setup/system'
import { copyTargetsOf } from '#lib/db/backup/copy-state'
import { isPortFree } from '#lib/db/embedded/port'
import type { Env } from '#lib/env'
import { earlierDomainsIn } from '#lib/env'
import { quoted } from './bootstrap/command-line.mjs'
import { readEnvironmentText } from './bootstrap/env-file.mjs'
import { siteVariableNames } from './bootstrap/settings.mjs'

// npm run setup: puts the site online on Debian or Ubuntu, with systemd and Caddy. A second run repairs or changes it.

await runCommand(async () => {
  const flags = readFlags(process.argv.slice(2))
  requireRootOnDebian()
  requireUsableFolderAndUnit()
  await resetFileOwners()

  const isInteractive = mayAsk(flags)
  const ask: Ask = isInteractive ? askInTerminal : async (_question, suggestion) => suggestion
  const answers = await askQuestions(flags, ask, isInteractive)
  const steps = await planSteps(answers)

  await checkServer(answers)
  printPlan(answers.env, steps)
  if (flags['dry-run']) return

  if (!flags.yes && !(await confirm('Go ahead?', ask)))
    throw new Refusal(isDeploy ? nothingChanged : `${nothingChanged} To go ahead without questions, add --yes.`)

  for (const step of steps) await runStep(step)

  if (keepsOrganizers(flags)) markOrganizerAsMade(answers.settings)
  const link = isDeploy && !keepsOrganizers(flags) ? makeSignInLink(answers.settings) : null

  await printWhatIsLeft(answers)
  // From here on, a deploy upgrades the site.
  rmSync(unfinishedDeployFolder, { recursive: true, force: true })
  // People interrupt this wait, so in a deploy the laptop does it, after it has saved the settings.
  if (!isDeploy) return reportWhetherReachable(answers)

  console.log(`Your site is at ${answers.env.siteUrl}`)
  console.log(link ? `This link signs you in, once, within ten minutes:\n\n${link}\n` : 'Sign in by email, as before.')
})

/** A site that comes back has its organizers. The first one, in ORGANIZER_EMAIL, may have left long ago. */
function keepsOrganizers({ organizer }: Flags): boolean {
  return isRecovery() && organizer === undefined
}

/** This command with its arguments. Without `--backup` or `--env-file`, a second run would start an empty site. */
function repeatCommand(settings = ''): string {
  const { QUORUM_ENV_FILE: file } = process.env
  const args = [...process.argv.slice(2), ...(file ? [`--env-file=${file}`] : [])]

  return formatCliCommand('setup', args.map(quoted).join(' '), { account: 'root', settings })
}

/** How to go on after a failure. */
function runAgain(): string {
  if (isDeploy && isRecovery())
    return 'run the same command again. You can add flags such as --smtp, or edit the settings: .data/online/quorum.env, or your --env-file.'

  return isDeploy ? 'run the same command again.' : `run setup again: ${repeatCommand()}`
}

function requireRootOnDebian(): void {
  if (!isDebianWithSystemd())
    throw new Refusal(
      'setup needs Debian or Ubuntu with systemd. For other systems, docs/operating.md has the manual way.',
    )

  if (process.getuid?.() !== 0) throw new Refusal(`Run this as root: ${repeatCommand()}`)
}

async function askQuestions(flags: Flags, ask: Ask, isInteractive: boolean): Promise<Answers> {
  const saved = readEnvironmentText(readStartingSettings())
  const isFirstRun = isDeploy || !(await succeeds('systemctl', 'is-enabled', 'quorum'))

  const settings = await askForSettings({ ...flags, yes: !isInteractive }, withEnvironment(saved), ask, {
    isFirstRun,
    ...(isInteractive && { tryMailServer: (url, site) => checkMailServer(url, site, { isInSetup: true }) }),
  })
  if (isInteractive) Object.assign(settings, await askForBucket(settings, ask))
  const env = readEnvOrThrow(null, settings)
  settings.EARLIER_DOMAINS = findEarlierDomains(domainOf(env), { ...settings, SITE_URL: saved.SITE_URL ?? '' }).join(
    ',',
  )

  const backup = await obtainBackup(flags, env, ask, isFirstRun)
  if (!backup) refuseToLeaveDataBehind(settings)

  const mayOverlookCopies = isFirstRun && !isSameBucket(settings, saved) && !flags['new-site']
  if (isInteractive && mayOverlookCopies) await confirmLeavingCopies(env, backup, ask)

  if (flags['own-proxy']) settings.SETUP_PROXY = 'own'
  const ownProxy = settings.SETUP_PROXY === 'own' || (await hasOtherProxy())

  return { flags, settings, saved, env, backup, ownProxy }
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
    ...(ownProxy ? [] : [caddyStep(domainOf(env), env.port, earlierDomainsIn(settings))]),
    backupStep(settings, env),
    ...(isDeploy || keepsOrganizers(flags) ? [] : organizerSteps(settings, flags.organizer !== undefined)),
    securityUpdatesStep,
  ]
}

/** A new server may lack what a copy needs, such as a program. The health checks keep reporting that. */
function backupStep(settings: Settings, env: Env): SetupStep {
  const run = () => runAsSite(settings, 'backup')

  return copyTargetsOf(env).length > 0
    ? { description: 'Make a backup, and copy it', run, onlyWarns: true }
    : { description: 'Make a backup', run }
}

/** Prints the findings, and throws a Refusal if one is a problem. */
async function checkServer({ env, settings, saved, ownProxy }: Answers): Promise<void> {
  console.log()

  const hasProblem = await printFindings({
    Memory: checkMemory(isClone),
    Disk: checkFreeSpace(home, 1e9),
    'Disk for data': checkFreeSpace('/var/lib', 1e9),
    Ports: checkPorts(env, Number(saved.PORT || 3000), ownProxy),
    'Mail server': checkMailServer(env.mailUrl ?? '', env, { isInSetup: true }),
    // The outage of a saved bucket must not stop a repair.
    ...(env.backupBucket && !isSameBucket(settings, saved) && { Bucket: tryBucket(env.backupBucket) }),
  })

  // A missing record doesn't stop the setup: the certificate can come later.
  await printFindings({ Domain: checkDomainRecord(newResolver(), domainOf(env)) })

  if (hasProblem) throw new Refusal(`${nothingChanged} Fix the problem above, and ${runAgain()}`)
}

function printPlan({ siteUrl }: Env, steps: SetupStep[]): void {
  const lines = steps.map(({ description }, at) => `  ${at + 1}. ${description}`)

  console.log(`\nThe plan for ${siteUrl}:\n${lines.join('\n')}\n`)
}

async function runStep({ description, run, onlyWarns }: SetupStep): Promise<void> {
  printStep(description)

  await run().catch((error: Error) => {
    if (onlyWarns)
      return console.warn(`Warning: this step failed, and setup goes on: ${description}.\n${error.message}`)

    throw new Refusal(
      `This step failed: ${description}.\n${error.message}\n\n` +
        `The steps before it are kept. Fix that, and ${runAgain()}`,
    )
  })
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
