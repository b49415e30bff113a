import { isPublicProvider, sortMemberDomains } from '#domains/site/rules-public-providers'
import { type Actor, isOrganizer, isOwnEmail } from '#lib/auth/actor'
import { isSiteClosed } from '#lib/auth/site-access'
import { db, type Tx } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { askedGuestsSql } from './store.ts'

/**
 * Whether this address may get an account, a subscription, a session or an email, and use its emailed links. On a public
 * site, every address may. Ask this before anyone but an organizer adds an address.
 */
export async function mayJoin(tx: Tx, email: string): Promise<boolean> {
  return (await readAdmission(tx, email)) !== 'refused'
}

async function readAdmission(tx: Tx, email: string): Promise<'admitted' | 'only-by-domain' | 'refused'> {
  if (!(await isSiteClosed(tx))) return 'admitted'

  const [{ isBlocked, isAtListedDomain, ...reasons }] = await tx.$queryRaw<[Record<string, boolean>]>`
    SELECT is_blocked(${email}) AS "isBlocked",
           EXISTS (SELECT FROM "Person" WHERE "email" = ${email}) AS "hasAccount",
           EXISTS (SELECT FROM "Subscription" WHERE "email" = ${email}) AS "hasEverSubscribed",
           EXISTS (SELECT FROM "SubscriptionRequest" WHERE "email" = ${email} AND "importedFrom" IS NOT NULL)
             AS "isAskedToSubscribe",
           EXISTS (SELECT FROM ${askedGuestsSql} WHERE q."email" = ${email}) AS "isAskedToCome",
           EXISTS (SELECT FROM "ModeratorInvitation" WHERE "email" = ${email}) AS "isAskedToModerate",
           EXISTS (SELECT FROM "Site" WHERE split_part(${email}, '@', 2) = ANY("memberDomains")) AS "isAtListedDomain"`

  if (isBlocked) return 'refused'
  if (Object.values(reasons).includes(true)) return 'admitted'
  return isAtListedDomain && !isPublicProvider(email.split('@')[1] ?? '') ? 'only-by-domain' : 'refused'
}

/** `mayJoin` with its refusal. Only for someone who has proven the address, since it tells whether it is a member's. */
export async function checkMayJoin(tx: Tx, email: string): Promise<Result<null>> {
  if (await mayJoin(tx, email)) return ok(null)

  const message = t(
    'This site is for members only, and {email} isn’t a member’s address. Ask an organizer to add you.',
    { email },
  )
  return fail('forbidden', 'not-a-member', message)
}

/**
 * `checkMayJoin` for an address from a sign-in provider. Both refusals lead on to the sign-in by email.
 * @param isCurrent - see `provesCurrentAddress`. Someone who has left a company must not join at its domain.
 */
export async function checkMayJoinByProvider(tx: Tx, email: string, isCurrent: boolean): Promise<Result<null>> {
  const admission = await readAdmission(tx, email)

  if (admission === 'refused') {
    const message = t('{email} isn’t a member’s address. If you have another one, enter it here.', { email })
    return fail('forbidden', 'not-a-member', message)
  }
  if (admission === 'only-by-domain' && !isCurrent)
    return fail('forbidden', 'email-needed', t('It’s your first time here, so please sign in by email.'))

  return ok(null)
}

/** Whether the site is for members only, and lists a domain. Strangers may know that, but not which. */
export async function admitsByDomain(): Promise<boolean> {
  const site = await db().site.findFirst({ where: { access: 'members' }, select: { memberDomains: true } })
  return sortMemberDomains(site?.memberDomains).admitted.length > 0
}

/** On a site for members only, a form takes only the member's own address. All other addresses get the same refusal. */
export async function checkFormAddress(actor: Actor, email: string): Promise<Result<null>> {
  if (isOwnEmail(actor, email) || !(await isSiteClosed())) return ok(null)

  const message = t('This site is for members only, so please use the email address that you signed in with.')
  return fail('forbidden', 'own-address-only', message, { fields: { email: [message] } })
}

/** How many people in People could sign in if the site were for members only. For organizers. */
export async function countMembers(actor: Actor): Promise<number> {
  if (!isOrganizer(actor)) return 0

  const [{ count }] = await db().$queryRaw<[{ count: number }]>`
    SELECT count(*)::int AS "count" FROM "Person" p FULL JOIN "Subscription" s USING ("email") WHERE p."removedAt" IS NULL`
  return count
}
