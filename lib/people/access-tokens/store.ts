import { db, type Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import type { TokenView } from './view.ts'

/** All access tokens, the latest first. */
export async function listTokens(): Promise<TokenView[]> {
  const rows = await db().accessToken.findMany({
    select: { id: true, name: true, createdAt: true, usedAt: true, person: { select: { name: true, email: true } } },
    orderBy: [{ createdAt: 'desc' }, { id: 'asc' }],
    take: 1_000,
  })
  return rows.map(({ person, ...row }) => ({ ...row, owner: person.name || person.email }))
}

/** The number of access tokens of a person. */
export async function countTokens(tx: Tx, personId: string): Promise<number> {
  return tx.accessToken.count({ where: { personId } })
}

/** Saves a new access token. */
export async function createToken(tx: Tx, token: { personId: string; name: string; hash: string }): Promise<void> {
  await tx.accessToken.create({ data: { id: newId(), ...token } })
}

/** Deletes an access token. Returns false if there was none. */
export async function deleteToken(tx: Tx, id: string): Promise<boolean> {
  return (await tx.accessToken.deleteMany({ where: { id } })).count === 1
}
