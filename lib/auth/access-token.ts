import { createHash, randomBytes } from 'node:crypto'
import { db } from '#lib/db/client'
import type { Actor } from './actor.ts'

/** The beginning of every access token, so that people and secret scanners recognize one. */
const prefix = 'quorum_'

const usedAtIntervalMs = 60_000

/** Makes a new access token. Only its hash is stored. */
export function newAccessToken(): { token: string; hash: string } {
  const token = `${prefix}${randomBytes(32).toString('base64url')}`
  return { token, hash: hashOf(token) }
}

/** Hashes an access token. No salt is needed, because the token is random and too long to guess. */
const hashOf = (token: string) => createHash('sha256').update(token).digest('base64url')

/** The access token in an Authorization header, or null. Other kinds of credentials are ignored. */
export function bearerToken(header: string | null): string | null {
  return /^bearer +(quorum_\S*) *$/i.exec(header ?? '')?.[1] ?? null
}

/**
 * The token's creator, with their current role. Null if the token is revoked or unknown, or the person is blocked.
 * `sessionId` holds the token's id, since there is no session.
 */
export async function actorOfToken(token: string): Promise<Actor | null> {
  const found = await db().accessToken.findFirst({
    where: { hash: hashOf(token), person: { removedAt: null } },
    select: {
      id: true,
      usedAt: true,
      person: { select: { id: true, name: true, email: true, role: true, timeZone: true } },
    },
  })
  if (!found) return null
  if (!found.usedAt || Date.now() - found.usedAt.getTime() > usedAtIntervalMs)
    await db().accessToken.updateMany({ where: { id: found.id }, data: { usedAt: new Date() } })
  return { kind: 'member', ...found.person, sessionId: found.id }
}
