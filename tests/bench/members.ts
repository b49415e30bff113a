import { encode } from 'next-auth/jwt'
import { withDatabase } from '#tests/bench/community'
import type { Site } from '#tests/bench/site'

const HOUR = 3_600

/** Adds signed-in people who have joined a board. Returns their Cookie headers. */
export async function addMembers(site: Site, boardId: string, count: number): Promise<string[]> {
  const sessions = await withDatabase(site.databaseUrl, async (client) => {
    const { rows } = await client.query<{ id: string }>(
      `WITH people AS (
         INSERT INTO "Person" ("id", "email", "name")
           SELECT id, id || '@example.org', 'Member ' || n
           FROM (SELECT gen_random_uuid() AS id, n FROM generate_series(1, $2::int) AS n) AS made
           RETURNING "id", "name"
       ), seats AS (
         INSERT INTO "Participant" ("boardId", "id", "personId", "name", "joinedAt")
           SELECT $1::uuid, gen_random_uuid(), "id", "name", now() FROM people
       )
       INSERT INTO "Session" ("id", "personId", "userAgent", "expiresAt")
         SELECT gen_random_uuid(), "id", 'bench', now() + make_interval(secs => $3) FROM people
         RETURNING "id"`,
      [boardId, count, HOUR],
    )
    return rows
  })
  return Promise.all(sessions.map(({ id }) => cookieOf(site, id)))
}

/** Signs in one of the sample's organizers. Returns the Cookie header. */
export async function addOrganizer(site: Site): Promise<string> {
  const { rows } = await withDatabase(site.databaseUrl, (client) =>
    client.query<{ id: string }>(
      `INSERT INTO "Session" ("id", "personId", "userAgent", "expiresAt")
         SELECT gen_random_uuid(), "id", 'bench', now() + make_interval(secs => $1) FROM "Person" WHERE "role" = 'organizer' LIMIT 1
         RETURNING "id"`,
      [HOUR],
    ),
  )
  return cookieOf(site, rows[0]?.id ?? '')
}

async function cookieOf({ identity }: Site, sessionId: string): Promise<string> {
  const salt = `quorum-${identity.instance}-session`
  return `${salt}=${await encode({ token: { sid: sessionId }, secret: identity.secret, salt, maxAge: HOUR })}`
}
