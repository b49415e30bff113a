import type { Tx } from '#lib/db/client'
import { env } from '#lib/env'
import { lruCache } from '#lib/lru'
import { paths } from '#lib/paths'
import { withoutRoomCodes } from '#lib/text/room-link'
import { ownPersonalLinkPattern } from './personal-links.ts'

const patterns = lruCache<RegExp>(2)

function linkPattern(): RegExp {
  const domains = [new URL(env().siteUrl).hostname, ...env().earlierDomains]
  return patterns(domains.join(), () => ownPersonalLinkPattern(domains))
}

/** Changes every string in a value, also inside arrays and plain objects. */
function mapStrings<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T
  if (Array.isArray(value)) return value.map((one) => mapStrings(one, change)) as T
  if (value?.constructor !== Object) return value

  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, mapStrings(one, change)])) as T
}

/** The slugs of the public events that these ids of events, RSVPs and requests belong to. */
async function readEventSlugs(tx: Tx, ids: string[]): Promise<Map<string, string>> {
  const rows = await tx.$queryRaw<{ id: string; slug: string }[]>`
    SELECT given."id", e."slug" FROM unnest(${ids}::uuid[]) given("id")
      LEFT JOIN "Rsvp" r USING ("id") LEFT JOIN "RsvpRequest" q USING ("id")
      JOIN "Event" e ON e."id" = coalesce(r."eventId", q."eventId", given."id")
     WHERE event_is_public(e)`
  return new Map(rows.map(({ id, slug }) => [id, slug]))
}

/** The id at the start of a token, without Markdown's escapes. */
const idOf = (typed: string) => typed.replace(/\\?-|%(?:25)?2d/gi, '-').toLowerCase()

/**
 * Replaces this site's personal links in all strings of `input`: with the public address of their event, or else with
 * the home page's. Without such a link, it asks the database nothing.
 */
export async function withoutPersonalLinks<T>(tx: Tx, input: T): Promise<T> {
  const pattern = linkPattern()
  const ids: string[] = []
  mapStrings(input, (text) => {
    for (const [, id = ''] of text.matchAll(pattern)) ids.push(idOf(id))
    return text
  })
  if (ids.length === 0) return input

  const slugs = await readEventSlugs(tx, ids)
  const publicUrlOf = (_link: string, id: string) => {
    const slug = slugs.get(idOf(id))
    return env().siteUrl + (slug ? paths.event(slug) : paths.home())
  }
  return mapStrings(input, (text) => text.replace(pattern, publicUrlOf))
}

/**
 * Also turns a room's link into the board's public one. Call it on every text that a page shows to others. An email may
 * pass the room's link on.
 */
export async function withoutSecretLinks<T>(tx: Tx, input: T): Promise<T> {
  return mapStrings(await withoutPersonalLinks(tx, input), withoutRoomCodes)
}
