import type { NewPersonInput } from '#domains/import/schema'
import { mayJoin } from '#domains/people/person/membership'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { type Tx, transaction } from '#lib/db/client'
import { perLanguage } from '#lib/language'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { writePeopleBatch } from './commands.ts'
import { checkConsent, type SkipReason } from './rules.ts'
import { lockPeople, readSkipReasons } from './store.ts'

const refusals = perLanguage(
  (): Partial<Record<SkipReason, string>> => ({
    blocked: t('This person is blocked. Unblock them first.'),
    bounced: t('Emails to this address bounced. Check it for a typo.'),
    unsubscribed: t('They unsubscribed or were removed. Only they can sign up again.'),
    retired: t('They deleted their data or changed their address. Only they can sign up again.'),
    subscribed: t('They’re already subscribed.'),
    asked: t('We’ve already asked them, and they haven’t confirmed yet.'),
  }),
)

/** Subscribes one person, or asks them to confirm, by the rules of an import. Never creates or changes an account. */
export async function addPerson(actor: Actor, { email, name = '', ...options }: NewPersonInput): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can add people.'))
  const ready = checkConsent(options)
  if (!ready.ok) return ready
  const agreed = options.consent === 'agreed'
  return transaction(async (tx) => {
    // A new address has no row to lock, and a form that is sent twice must not ask twice.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`add-person ${email}`}, 0))`
    await lockPeople(tx, [email])
    const reason = (await readSkipReasons(tx, [email], null, !agreed)).get(email)
    if (reason) {
      const message = await explainRefusal(tx, email, reason)
      return fail('conflict', reason, message, { fields: { email: [message] } })
    }
    await writePeopleBatch(tx, [{ email, name, status: 'yes' }], options, null)
    await recordAuditEntry(tx, actor, { act: 'people-imported', subject: 'site', detail: { count: 1, agreed } })
    return ok(null)
  })
}

async function explainRefusal(tx: Tx, email: string, reason: SkipReason): Promise<string> {
  const hasLeft = reason === 'unsubscribed' || reason === 'retired'
  if (hasLeft && !(await mayJoin(tx, email)))
    return t('They left or were removed. If they want to come back, add them as a guest of an event.')

  return refusals()[reason] ?? t('We can’t add this email address.')
}
