import { LRUCache } from 'lru-cache'
import { decode, encode } from 'next-auth/jwt'
import { db, type Tx } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { env } from '#lib/env'
import { isId } from '#lib/ids'
import { hourMs } from '#lib/time/lengths'
import { type Actor, type Member, visitor } from './actor.ts'
import { cookieName, readCookie, setCookie } from './cookies.ts'
import { sessionCookieSeconds, sessionExpiry } from './session-length.ts'

const seenAtIntervalMs = hourMs

/** A cache of recent valid session cookies, with their expiry in ms. Decrypting one takes 0.4 ms of CPU time. */
const sessionCache = new LRUCache<string, { sessionId: string; until: number }>({ max: 1_000 })

const salt = () => cookieName('session')

/** A JWT that holds the session's id and nothing else (rule 6). */
export async function sessionToken(sessionId: string): Promise<string> {
  return encode({ token: { sid: sessionId }, secret: env().secret, salt: salt(), maxAge: sessionCookieSeconds })
}

export async function sessionCookie(sessionId: string): Promise<string> {
  return setCookie('session', await sessionToken(sessionId), sessionCookieSeconds)
}

/** The session id in a Cookie header, if its signature is valid. The session may have ended. */
export async function sessionIdFromCookie(header: string | null): Promise<string | null> {
  return (await decodeSessionCookie(header))?.sessionId ?? null
}

/** A Set-Cookie line that extends the session cookie's lifetime. Null if that was done within the last hour. */
export async function renewedSessionCookie(header: string | null): Promise<string | null> {
  const cookie = await decodeSessionCookie(header)
  return cookie && cookie.until < Date.now() + sessionCookieSeconds * 1000 - seenAtIntervalMs
    ? sessionCookie(cookie.sessionId)
    : null
}

async function decodeSessionCookie(header: string | null): Promise<{ sessionId: string; until: number } | null> {
  const token = readCookie(header, 'session')
  if (!token) return null
  const key = [env().secret, salt(), token].join()
  const found = sessionCache.get(key)
  if (found && Date.now() < found.until) return found
  try {
    const claims = await decode({ token, secret: env().secret, salt: salt() })
    if (typeof claims?.sid !== 'string' || !isId(claims.sid)) return null
    const cookie = { sessionId: claims.sid, until: Number(claims.exp) * 1000 }
    sessionCache.set(key, cookie)
    return cookie
  } catch {
    return null
  }
}

/** Looks up the signed-in person for a Cookie header. Returns `visitor` if there is no valid session. */
export async function actorOfCookieHeader(header: string | null, client?: Tx): Promise<Actor> {
  const sessionId = await sessionIdFromCookie(header)
  if (!sessionId) return visitor

  const database = client ?? db()
  const [found] = await database.$queryRaw<(Omit<Member, 'kind' | 'sessionId'> & { seenAt: Date })[]>`
    ${prepared} SELECT s."seenAt", p."id", p."name", p."email", p."role"::text, p."timeZone"
      FROM "Session" s JOIN "Person" p ON p."id" = s."personId"
     WHERE s."id" = ${sessionId}::uuid AND s."expiresAt" > ${new Date()}::timestamptz AND p."removedAt" IS NULL`
  if (!found) return visitor
  const { seenAt, ...person } = found
  if (Date.now() - seenAt.getTime() > seenAtIntervalMs)
    await database.session.updateMany({
      where: { id: sessionId },
      data: { seenAt: new Date(), expiresAt: sessionExpiry(person.role, new Date()) },
    })
  return { kind: 'member', ...person, sessionId }
}
