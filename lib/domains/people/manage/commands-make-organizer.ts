import { signInMinutes, signInTokenScope } from '#domains/people/person/rules'
import * as store from '#domains/people/person/store'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { makeToken } from '#lib/auth/token'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { parse } from '#lib/http/handler/parse-with-schema'
import { paths } from '#lib/paths'
import { notify } from '#lib/realtime/notify-and-listen'
import { fail, ok, type Result } from '#lib/result'
import { emailAddress } from '#lib/text/schemas'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** Stands in for the browser hash in command-line sign-ins. No browser has it, so only the link works, not the code. */
// Not translated: it is stored and compared.
const commandLineBrowser = 'the command line'

type MadeOrganizer = { email: string; link: string; hasOtherOrganizers: boolean }

/**
 * Makes the person with this address an organizer, for `npm run organizer`. Returns a sign-in link, in case email
 * doesn't work. Links that this command made for the address earlier stop working.
 */
export async function makeOrganizer(address: string): Promise<Result<MadeOrganizer>> {
  const email = parse(emailAddress, address)
  // Not translated: only a command prints it.
  if (!email.ok) return fail('invalid', 'invalid', 'That doesn’t look like an email address.')
  return transaction(async (tx) => {
    await promoteToOrganizer(tx, email.value)
    const others = await tx.person.count({ where: { role: 'organizer', email: { not: email.value } } })
    return ok({ email: email.value, link: await createSignInLink(tx, email.value), hasOtherOrganizers: others > 0 })
  })
}

/** Makes the person with this email address (ORGANIZER_EMAIL) an organizer, if the site has none but the sample's. */
export async function ensureFirstOrganizer(email: string): Promise<void> {
  await transaction(async (tx) => {
    await store.lockFirstOrganizerCreation(tx)
    const organizers = await tx.person.findMany({ where: { id: { in: await store.lockOrganizers(tx) } } })
    // On a public site, no one can sign in as the sample's made-up organizer.
    const isPublicSample = env().mode === 'production' && (await tx.site.count({ where: { stage: 'sample' } })) > 0
    const isSampleOrganizer = (one: { email: string }) =>
      isPublicSample && one.email !== email && one.email.endsWith('@example.org')
    if (organizers.every(isSampleOrganizer)) await promoteToOrganizer(tx, email)
  })
}

async function promoteToOrganizer(tx: Tx, email: string): Promise<void> {
  const { person } = await store.lockOrCreatePersonByEmail(tx, email, t('Organizer'))
  await store.reinstateOrganizer(tx, person.id)
  await notify(tx, 'quorum_person', person.id)
  const detail = { role: 'organizer' } as const
  await recordAuditEntry(tx, null, { act: 'role-changed', subject: 'person', subjectId: person.id, detail })
}

async function createSignInLink(tx: Tx, email: string): Promise<string> {
  const now = await readDatabaseTime(tx)
  const expiresAt = new Date(now.getTime() + signInMinutes * minuteMs)
  const id = await store.createSignInRequest(tx, {
    email,
    browser: commandLineBrowser,
    returnTo: paths.organize(),
    expiresAt,
  })
  await store.endSignInRequests(tx, { email, browser: commandLineBrowser, except: id, now })
  return env().siteUrl + paths.signInLink(makeToken(id, expiresAt, signInTokenScope({ email })))
}
