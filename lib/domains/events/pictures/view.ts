import { editionNumberOf } from '#domains/events/rules-title-numbers'
import type { PictureView } from '#domains/site/pictures/rules'
import { defaultAccent } from '#domains/site/rules-accent-color'
import { paths } from '#lib/paths'

/** The inputs of a generated cover, besides the title: the site's accent color, and a seed that Shuffle changes. */
type GeneratedCover = { accent: string | null; seed: number }

/** The event fields that a cover needs. SQL queries select them with `coverJson` and `generatedCoverJson`. */
export type EventWithCover = { title: string; cover: PictureView | null; generatedCover: GeneratedCover }

/** Everything that determines how a generated cover looks. A `simple` one has few items, for lists. */
export type CoverSpec = GeneratedCover & { number: string | null; simple?: boolean }

/** The size of a generated cover. Its center is designed to be cropped to 4:3 or a square. */
export const generatedCoverSize = { width: 760, height: 400 } as const

export const largestSeed = 999_999_999

/** The seed after an organizer presses Shuffle. It gives the cover the next background color and a new layout. */
export const nextCoverSeed = (seed: number): number => (seed % largestSeed) + 1

/** The site's own cover, for pages and link previews that have no event to show. */
export function coverWithoutEvent(accent: string | null): EventWithCover {
  return { title: '', cover: null, generatedCover: { accent, seed: 0 } }
}

/** The inputs of an event's generated cover. `number` is the edition: 4 for "Chat #4", but null for "Java 21". */
export function coverSpecOf({ title, generatedCover }: Omit<EventWithCover, 'cover'>): CoverSpec {
  return { ...generatedCover, number: editionNumberOf(title, [])?.number ?? null }
}

/** The URL of a generated cover's SVG. It holds only color, seed and number, so it reveals nothing about drafts. */
export function generatedCoverUrl({ accent, seed, number, simple }: CoverSpec): string {
  const parts = [simple ? 'simple' : 'full', (accent ?? defaultAccent).slice(1), seed, ...(number ? [number] : [])]
  return paths.generatedCover(`${parts.join('-')}.svg`)
}

/** Parses a generated cover's file name. Names from earlier releases lack the `simple-` or `full-` prefix. */
export function parseCoverFileName(name: string): CoverSpec | null {
  const [, style, accent, seed, number] =
    /^(?:(simple|full)-)?([\da-f]{6})-(\d{1,9})(?:-(\d{1,6}))?\.svg$/.exec(name) ?? []
  if (!accent) return null
  return {
    accent: `#${accent}`,
    seed: Number(seed),
    number: number ?? null,
    ...(style === 'simple' && { simple: true }),
  }
}
