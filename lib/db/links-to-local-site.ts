import type { Env } from '#lib/env'
import { newClient } from './connection.ts'

/** An address of a site in local mode. Notes may mention other programs on localhost, so it needs our port or one of our paths. */
const localAddress = String.raw`http://(127\.0\.0\.1|localhost)(:3000\y|:\d+/(events|notes|resources|pictures|about)\y)`

/** Names the texts that still link to the computer on which the community was started. Null if there are none. */
export async function describeLinksToLocalSite({ directUrl, siteUrl }: Env): Promise<string | null> {
  const client = newClient(directUrl, 'quorum-links')
  await client.connect()
  try {
    const { rows } = await client.query<{ name: string }>(
      `SELECT 'the event ' || "title" AS name FROM "Event" WHERE concat_ws(' ', "summary", "inviteNote", "links") ~ $1
       UNION ALL SELECT 'the series ' || "title" FROM "Series" WHERE "summary" ~ $1
       UNION ALL SELECT 'the notes of ' || e."title" FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId" WHERE n."markdown" ~ $1
       UNION ALL SELECT 'the page ' || "title" FROM "Entry" WHERE "markdown" ~ $1
       UNION ALL SELECT 'the resource ' || "title" FROM "Resource" WHERE "url" ~ $1
       UNION ALL SELECT 'the message ' || "subject" FROM "GuestMessage" WHERE "markdown" ~ $1
       UNION ALL SELECT 'the site’s text ' || "key" FROM "SiteText" WHERE "markdown" ~ $1 ORDER BY 1`,
      [localAddress],
    )
    const heading = `These link to 127.0.0.1 or localhost, which visitors can’t open. Change that to ${siteUrl} in Organize:`
    return rows.length > 0 ? [heading, ...rows.map(({ name }) => `  - ${name}`)].join('\n') : null
  } finally {
    await client.end()
  }
}
