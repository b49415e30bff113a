import { createHash } from 'node:crypto'
import { db, transaction } from '#lib/db/client'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'

/** The texts of `search_site()` in prisma/sql/search.sql. `standard` is used while the site has no text of its own. `always` is added to either. `also` holds more search words. */
const sitePages = (siteName: string) => [
  {
    key: 'about',
    title: t('About {name}', { name: siteName }),
    also: tIn('search words', 'about us community contact'),
  },
  {
    key: 'format',
    title: t('How Lean Coffee works here'),
    also: tIn('search words', 'format rules'),
    standard: t('Propose a topic, vote, discuss it in a timebox, and vote with your thumb for more time.'),
  },
  { key: 'problems', title: t('Problems worth a coffee') },
  { key: 'credits', title: t('Who runs this'), also: tIn('search words', 'organizers hosts') },
  {
    key: 'call',
    title: t('Get involved'),
    also: tIn('search words', 'help contribute'),
    always: t('Volunteer, give a talk or ask for one, offer a room, or sponsor an event.'),
  },
  {
    key: 'conduct',
    title: t('Code of conduct'),
    also: tIn('search words', 'coc rules harassment'),
    standard: t(
      'What we ask of everyone: let people finish, keep what’s told in confidence, and ask before you record or photograph anyone. We don’t accept insults, threats, jokes about who someone is, unwanted touch or attention, or advertising.',
    ),
    always: t('Report something to the organizers.'),
  },
  {
    key: 'privacy',
    title: t('Privacy'),
    also: tIn('search words', 'policy gdpr'),
    always: t(
      'What others can see, what we keep and for how long, backups, cookies, tracking and email. How to download your data, unsubscribe, or delete your account.',
    ),
  },
  { key: 'imprint', title: t('Who runs this site'), also: tIn('search words', 'imprint legal contact') },
]

/** A word in the index that tells which translation a row has. No search matches it. English rows have none. */
const translationMark = perLanguage((language) =>
  language.startsWith('en-')
    ? undefined
    : `#texts:${createHash('sha256')
        .update(JSON.stringify(sitePages('')))
        .digest('hex')}`,
)

/**
 * Indexes the site's own pages in the site's language, if the index has other texts for them. SQL has no catalogs, so its triggers write
 * these rows in English whenever the site's name or texts change.
 */
export async function translateSitePagesInIndex(): Promise<void> {
  // The rows are written together, and the code of conduct always has one.
  const [indexed] = await db().$queryRaw<{ mark: string }[]>`
    SELECT mark FROM "SearchItem", unnest(tsvector_to_array("words")) mark
     WHERE "kind" = 'about' AND "ownerId" = search_id('conduct') AND mark LIKE '#texts:%'`
  if (indexed?.mark === translationMark()) return
  await transaction(async (tx) => {
    const [database] = await tx.$queryRaw<{ isReadOnly: boolean }[]>`
      SELECT current_setting('transaction_read_only')::boolean AS "isReadOnly"`
    if (database?.isReadOnly) return
    // This also locks the rows, so the next statements see a text that someone was just saving.
    await tx.$executeRaw`SELECT search_site()`
    const site = await tx.site.findFirst({ select: { name: true } })
    const mark = translationMark()
    if (!site || !mark) return
    await tx.$executeRaw`
      WITH page AS (
        SELECT search_id(p."key") AS "id", p."title", p."also",
               CASE WHEN coalesce(p."standard", p."always") IS NOT NULL
                 THEN concat_ws(' ', coalesce(nullif(search_text(t."tree"), ''), p."standard"), p."always") END AS "body"
          FROM jsonb_to_recordset(${JSON.stringify(sitePages(site.name))}::jsonb)
               AS p("key" text, "title" text, "also" text, "standard" text, "always" text)
          LEFT JOIN "SiteText" t ON t."key" = p."key")
      UPDATE "SearchItem" s
         SET "title" = page."title", "names" = search_fold(page."title"), "body" = coalesce(page."body", s."body"),
             "words" = search_marks('{about}', '{}') || search_words(page."title", 'A') || search_words(page."also", 'B')
               || search_words(coalesce(page."body", s."body"), 'C') || array_to_tsvector(ARRAY[${mark}::text])
        FROM page WHERE s."kind" = 'about' AND s."ownerId" = page."id"`
  })
}
