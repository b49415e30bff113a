import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline/promises'
import { Writable } from 'node:stream'
import { domainToASCII } from 'node:url'
import { parseArgs } from 'node:util'
import type { SendingSite } from '#domains/mail/rules-smtp-options'
import type { Finding } from '#lib/cli/checks/finding'
import { typedPath } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { minuteMs } from '#lib/time/lengths'
import { decodeFile } from '../bootstrap/env-file.mjs'

/** Whether `npm run deploy` runs this setup. */
export const isDeploy: boolean = process.env.QUORUM_DEPLOY !== undefined

/** A deploy has installed the package by then. */
export const nothingChanged: string = isDeploy ? 'The site is not set up yet.' : 'Nothing was changed.'

export type Settings = Record<string, string>

const text = { type: 'string' } as const
const flag = { type: 'boolean' } as const
export const setupOptions = {
  domain: text,
  smtp: text,
  'smtp-user': text,
  'smtp-password-file': text,
  from: text,
  organizer: text,
  backup: text,
  'copy-to': text,
  'own-proxy': flag,
  'new-site': flag,
  'dry-run': flag,
  yes: flag,
}

export const readFlags = (args: string[]) => parseArgs({ args, options: setupOptions }).values
export type Flags = ReturnType<typeof readFlags>

export const mayAsk = ({ yes }: Flags): boolean => Boolean(process.stdin.isTTY) && !yes

/** Questions end by themselves, since one behind a lost connection would keep the next deploy waiting. */
const answerTimeoutMs = 15 * minuteMs

/** Asks a question. An empty answer gives `suggestion`. */
export type Ask = (question: string, suggestion: string, options?: { secret?: true }) => Promise<string>

export const askInTerminal: Ask = async (question, suggestion, { secret } = {}) => {
  const prompt = `${question}${suggestion ? ` [${secret ? 'unchanged' : suggestion}]` : ''}: `
  const output = secret ? new Writable({ write: (_part, _encoding, done) => done() }) : process.stdout
  const terminal = createInterface({ input: process.stdin, output, terminal: true })
  if (secret) process.stdout.write(prompt)
  try {
    const answer = await terminal.question(prompt, isDeploy ? { signal: AbortSignal.timeout(answerTimeoutMs) } : {})
    return (secret ? answer : answer.trim()) || suggestion
  } catch {
    throw new Refusal(nothingChanged)
  } finally {
    terminal.close()
    if (secret) process.stdout.write('\n')
  }
}

/** Asks for yes or no. Enter means no. */
export async function confirm(question: string, ask: Ask = askInTerminal): Promise<boolean> {
  return /^y/i.test(await ask(`${question} (yes or no)`, 'no'))
}

type Circumstances = {
  isFirstRun?: boolean
  /** With this, the questions about the mail server are repeated until it works. */
  tryMailServer?: (url: string, site: SendingSite) => Promise<Finding>
}

/** Asks for each setting that no flag gives. The values in `known` are the defaults, and its secret is kept. */
export async function askForSettings(
  flags: Flags,
  known: Settings,
  ask: Ask,
  { isFirstRun = false, tryMailServer }: Circumstances = {},
): Promise<Settings> {
  const domain = await askForDomain(flags, URL.parse(known.SITE_URL ?? ''), ask)
  const SITE_URL = `https://${domain}`

  const tryUrl = async (url: string) => tryMailServer?.(url, { siteUrl: SITE_URL })
  const MAIL_URL = await askForWorkingMailUrl(flags, URL.parse(known.MAIL_URL ?? ''), ask, tryUrl)

  const sender = known.MAIL_FROM ?? suggestSender(MAIL_URL, domain, flags)
  const MAIL_FROM =
    flags.from ??
    ((await ask('Send email from', sender)) ||
      (await ask('Send email from (an address that your mail provider has verified)', '')))
  if (!MAIL_FROM) throw new Refusal('Name the sender of emails: --from hello@example.org')

  const ORGANIZER_EMAIL = flags.organizer ?? (await ask('The organizer’s email address', known.ORGANIZER_EMAIL ?? ''))
  if (!ORGANIZER_EMAIL) throw new Refusal('Name the organizer: --organizer you@example.org')

  // A command that copies backups must be prepared as the site's account, which the first run only creates.
  const knownCopy = known.BACKUP_COPY ?? ''
  const copyQuestion = 'Copy backups to a folder, or by a command with {} for the file (optional)'
  const BACKUP_COPY = flags['copy-to'] ?? (isFirstRun ? knownCopy : await ask(copyQuestion, knownCopy))

  return {
    ...known,
    SITE_URL,
    NEXTAUTH_SECRET: known.NEXTAUTH_SECRET || randomBytes(32).toString('hex'),
    MAIL_URL,
    MAIL_FROM,
    ORGANIZER_EMAIL,
    TRUST_PROXY: known.TRUST_PROXY || '127.0.0.1,::1',
    BACKUP_COPY,
  }
}

/**
 * The SMTP login, if it is an address at the site's own domain. Some providers' logins only look like addresses, and
 * emails from those are accepted and then dropped. Scripts with --yes rely on any such login.
 */
function suggestSender(mailUrl: string, domain: string, { yes }: Flags): string {
  const login = decodeURIComponent(new URL(mailUrl).username)
  const loginDomain = login.split('@')[1]?.toLowerCase()

  return loginDomain && (yes || `.${domain}`.endsWith(`.${loginDomain}`)) ? login : ''
}

async function askForDomain(flags: Flags, known: URL | null, ask: Ask): Promise<string> {
  const typed =
    flags.domain ??
    (await ask('Domain, such as meet.example.org', known?.host ?? process.env.QUORUM_DEPLOY_DOMAIN ?? ''))

  return domainOrRefuse(typed)
}

export function domainOrRefuse(typed: string): string {
  const domain = parseDomain(typed)
  if (!domain) throw new Refusal('Name the domain, without a port or a path: --domain meet.example.org')

  return domain
}

/** The domain in what someone typed; null if it is none, such as an IP address. */
export function parseDomain(typed: string): string | null {
  const name = typed.replace(/^https?:\/\/|\/$/gi, '')
  const domain = /[/:?#]/.test(name) ? '' : domainToASCII(name)

  return /^(?:[a-z\d-]+\.)+[a-z][a-z\d-]+$/.test(domain) ? domain : null
}

/** After a failure, the last answers are the defaults, so that another port is all that one types. */
async function askForWorkingMailUrl(
  flags: Flags,
  known: URL | null,
  ask: Ask,
  tryUrl: (url: string) => Promise<Finding | undefined>,
): Promise<string> {
  const url = await askForMailUrl(flags, known, ask)

  const finding = await tryUrl(url)
  if (finding?.status !== 'problem') return url

  console.log(`${finding.text}\nCorrect it, or press Ctrl-C to stop. ${nothingChanged}`)

  return askForWorkingMailUrl({}, new URL(url), ask, tryUrl)
}

async function askForMailUrl(flags: Flags, known: URL | null, ask: Ask): Promise<string> {
  const server = flags.smtp ?? (await ask('SMTP server, such as mail.example.org:587', known?.host ?? ''))
  // Ports 465 and 2465 start with TLS. The others switch to it with STARTTLS.
  const url =
    server === known?.host ? new URL(known) : URL.parse(`${/:2?465$/.test(server) ? 'smtps' : 'smtp'}://${server}`)
  if (!url?.hostname || /[/@]/.test(server)) throw new Refusal('Name the mail server: --smtp mail.example.org:587')
  // The saved password is never sent to another server.
  const saved = url.hostname === known?.hostname ? known : url
  const user = flags['smtp-user'] ?? (await ask('SMTP user', decodeURIComponent(saved.username)))
  const file = flags['smtp-password-file']
  const password = file
    ? decodeFile(readFileSync(typedPath(file))).replace(/[\r\n]/g, '')
    : user && (await ask('SMTP password', decodeURIComponent(saved.password), { secret: true }))
  if (user && !password)
    throw new Refusal('Type the SMTP password when asked, or put it in a file: --smtp-password-file FILE')
  url.username = encodeURIComponent(user)
  url.password = encodeURIComponent(password)
  return url.href
}
