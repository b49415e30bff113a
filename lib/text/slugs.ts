import { slugify } from 'transliteration'
import { z } from 'zod'
import { tLater } from '#lib/translation/t'

const unspellableLetter = /(?![\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Hangul}\p{sc=Inherited}])[\p{L}\p{M}]/gu

/** Makes a slug: ASCII that is safe in URLs, headers and file names. Empty if the text has no letters or digits that it can spell. */
export function slugFrom(text: string, max: number): string {
  // Lowercases first, because `slugify` drops some capitals, such as ẞ.
  const plain = text.slice(0, 1000).normalize('NFKC').toLowerCase().replace(/['’ʼ]/g, '')
  // The library reads Japanese as Chinese and Ukrainian as Russian, and can't know the vowels of Arabic or Hebrew.
  const alphabetic = plain.replace(unspellableLetter, ' ').replace(/\p{Sc}/gu, ' ')
  const spelled = /[іїєґ]/.test(plain) ? alphabetic.replaceAll('г', 'h').replaceAll('и', 'y') : alphabetic
  const words = slugify(spelled).match(/[a-z\d]+/g) ?? []
  return words.join('-').slice(0, max).replace(/-$/, '')
}

/** The slug of an event and its notes. */
export function eventSlugOf({ date, title }: { date: string; title: string }): string {
  return [date, slugFrom(title, 50)].filter(Boolean).join('-')
}

/** A short hash of the letters that a slug leaves out, so that different titles get different slugs. */
function suffixOf(title: string): string {
  const letters = title.normalize('NFKC').match(unspellableLetter)
  return letters
    ? `-${letters.reduce((hash, letter) => (hash * 131 + (letter.codePointAt(0) ?? 0)) % 1_679_609, 0).toString(36)}`
    : ''
}

/** The slug of a library page or resource. */
export const librarySlugOf = (title: string): string => (slugFrom(title, 80) || 'entry') + suffixOf(title)

export const topicSlugOf = (title: string): string => (slugFrom(title, 60) || 'topic') + suffixOf(title)

/** Returns the slug to try at an attempt: `tea` for attempt 1, then `tea-2`, `tea-3` and so on. */
export const numberedSlug = (wanted: string, attempt: number): string =>
  attempt === 1 ? wanted : `${wanted}-${attempt}`

export function uniqueSlugMaker(isTaken: (slug: string) => boolean): (wanted: string) => string {
  const given = new Set<string>()
  // The last number tried for each slug. Resuming there keeps many equal titles from taking quadratic time.
  const attempts = new Map<string, number>()
  return (wanted) => {
    for (let attempt = attempts.get(wanted) ?? 1; ; attempt++) {
      const slug = numberedSlug(wanted, attempt)
      if (given.has(slug) || isTaken(slug)) continue
      attempts.set(wanted, attempt)
      given.add(slug)
      return slug
    }
  }
}

/**
 * The schema of a slug that is already stored. It allows any single path segment, since earlier releases also stored
 * periods, `_`, `~` and letters of any script.
 */
export const storedSlug = z
  .string()
  .min(1)
  .max(200)
  .refine((slug) => !/[\s/\\?#%\p{Cc}\p{Cs}]/u.test(slug), { error: tLater('It can’t be part of a web address.') })

export const slugParams = z.object({ slug: storedSlug })
