import { db } from '../db/client.ts'

/** More than ever wait at once. A turn further away is from a clock that was wrong, and does not count. */
const mostWaiting = 200

/**
 * Reserves the next moment at which an email may go out. All processes of the site share the row, so that they keep to the
 * rate together. Returns how long to wait, in ms.
 */
export async function reserveTurn(perSecond: number): Promise<number> {
  const gap = Math.ceil(1_000 / perSecond)
  // Reads the clock again at the end, because it may have waited for the row.
  const rows = await db().$queryRaw<{ wait: number }[]>`
    WITH clock AS (SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
    INSERT INTO "RateLimit" AS l ("key", "points", "expire") SELECT 'mail-pace', 0, now + ${gap} FROM clock
    ON CONFLICT ("key") DO UPDATE SET "expire" = excluded."expire"
      + CASE WHEN l."expire" BETWEEN excluded."expire" - ${gap} AND excluded."expire" + ${mostWaiting * gap}
             THEN l."expire" - excluded."expire" + ${gap} ELSE 0 END
    RETURNING (l."expire" - ${gap} - (extract(epoch FROM clock_timestamp()) * 1000)::bigint)::int AS wait`
  return Math.max(0, rows[0]?.wait ?? 0)
}
