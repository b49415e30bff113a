import { paths } from '../../paths.ts'
import type { PictureView } from '../../site/pictures/view.ts'
import { defaultAccent } from '../../site/rules-accent.ts'
import { countedNumber } from '../rules-copy.ts'

/** What an event's generated cover follows from, besides its title: the community's color, and a number that Shuffle changes. */
export type GeneratedCover = { accent: string | null; seed: number }

/** What an event needs for its cover. `EventView` has it; in SQL, select `coverJson` and `generatedCoverJson` of store.ts. */
export type CoveredEvent = { title: string; cover: PictureView | null; generatedCover: GeneratedCover }

/** All that the drawing of a café table depends on. */
export type Table = GeneratedCover & { number: string | null }

/** The whole drawing. Its middle is made to be cropped to 4:3 or a square. */
export const tableSize = { width: 760, height: 400 } as const

export const largestSeed = 999_999_999

/** The seed after Shuffle: the next color, and another arrangement. */
export const shuffled = (seed: number): number => (seed % largestSeed) + 1

/** The table of an event. It shows the 4 of "Chat #4", but not the 21 of "Java 21". */
export function tableOf({ title, generatedCover }: Omit<CoveredEvent, 'cover'>): Table {
  return { ...generatedCover, number: countedNumber(title, [])?.number ?? null }
}

/** The address of a table's SVG file. It describes the drawing and names no event, so it reveals nothing about drafts. */
export function tableUrl({ accent, seed, number }: Table): string {
  return paths.table(`${(accent ?? defaultAccent).slice(1)}-${seed}${number ? `-${number}` : ''}.svg`)
}

/** The table that a file name of `tableUrl` describes; null for any other name. */
export function tableNamed(name: string): Table | null {
  const [, accent, seed, number] = /^([\da-f]{6})-(\d{1,9})(?:-(\d{1,6}))?\.svg$/.exec(name) ?? []
  return accent ? { accent: `#${accent}`, seed: Number(seed), number: number ?? null } : null
}
