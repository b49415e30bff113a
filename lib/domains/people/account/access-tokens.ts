import { lockPerson } from '#domains/people/person/store'
import { newAccessToken } from '#lib/auth/access-token'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { maxTokensPerPerson, type TokenView } from './schema-access-tokens.ts'

/** Creates an access token for the actor. This is the only time that the token is available in plain text. */
export async function makeAccessToken(actor: Actor, name: string): Promise<Result<{ token: string }>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can manage access tokens.'))
  return transaction(async (tx) => {
    if ((await lockPerson(tx, actor.id))?.role !== 'organizer')
      return organizersOnly(t('Only organizers can manage access tokens.'))
    if ((await tx.accessToken.count({ where: { personId: actor.id } })) >= maxTokensPerPerson)
      return fail(
        'conflict',
        'too-many-tokens',
        t('You already have {max} access tokens. Revoke one first.', { max: maxTokensPerPerson }),
      )
    const { token, hash } = newAccessToken()
    await tx.accessToken.create({ data: { id: newId(), personId: actor.id, name, hash } })
    await recordAuditEntry(tx, actor, { act: 'token-made', subject: 'site' })
    return ok({ token })
  })
}

/** Revokes an access token, even another organizer's. Takes effect with the next request. Idempotent. */
export async function revokeAccessToken(actor: Actor, id: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can manage access tokens.'))
  return transaction(async (tx) => {
    const { count } = await tx.accessToken.deleteMany({ where: { id } })
    if (count === 1) await recordAuditEntry(tx, actor, { act: 'token-revoked', subject: 'site' })
    return ok(null)
  })
}

/** The access tokens of all organizers. Only organizers may list them. */
export async function getAccessTokens(actor: Actor): Promise<Result<TokenView[]>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see this.'))
  return ok(await listTokens())
}

async function listTokens(): Promise<TokenView[]> {
  const rows = await db().accessToken.findMany({
    select: {
      id: true,
      name: true,
      createdAt: true,
      usedAt: true,
      person: { select: { name: true, email: true, role: true } },
    },
    orderBy: [{ createdAt: 'desc' }, { id: 'asc' }],
    take: 1_000,
  })
  return rows.map(({ person, ...row }) => ({
    ...row,
    owner: person.name || person.email,
    isStopped: person.role !== 'organizer',
  }))
}
