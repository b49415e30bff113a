import type { Root } from 'hast'
import type { LibraryKind, ShelfItems } from '#domains/resources/library/view-library'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** The stages of the adoption curve, in order: the adopter categories of Everett Rogers. */
export const curveStages = perLanguage(
  () =>
    ({
      innovators: { name: t('Innovators'), who: t('A few people experiment with it.') },
      'early-adopters': { name: t('Early adopters'), who: t('The first teams use it in production.') },
      'early-majority': { name: t('Early majority'), who: t('It’s proven, and spreading.') },
      'late-majority': { name: t('Late majority'), who: t('Most teams use it.') },
      laggards: { name: t('Laggards'), who: t('Even the last holdouts use it.') },
    }) as const,
)

export type CurveStage = keyof ReturnType<typeof curveStages>

export const stageOrder: CurveStage[] = ['innovators', 'early-adopters', 'early-majority', 'late-majority', 'laggards']

export function parseAdoptionStage(text: string | null): CurveStage | null {
  return stageOrder.find((stage) => stage === text) ?? null
}

/** A tag in a list. `key` is the same for all its spellings. `uses` counts resources and published pages. */
export type TagItem = { key: string; name: string; stage: CurveStage | null; uses: number }

/** A tag with what organizers wrote about it. `definition` is Markdown, and `source` is the URL that it is based on. */
export type TagView = TagItem & { definition: string; source: string | null; revision: number }

/** A tag that was looked up by a name. */
export type FoundTag = TagView & { isByFormerName: boolean }

/** What organizers can change about a tag. */
export type TagFields = Pick<TagView, 'name' | 'definition' | 'source' | 'stage'>

/** A topic in published notes that has the tag, or the whole notes if `topic` is null. `day` is the event's date. */
export type Discussion = {
  event: { slug: string; title: string }
  topic: { slug: string; title: string } | null
  day: string
}

/** A section of a tag's page, with its first few items. `kind` is the library filter for seeing the rest. */
type TagShelf = ShelfItems & { title: string; kind: LibraryKind | undefined }

/** `definition` is the tag's, rendered and with its links resolved. */
export type TagPage = { tag: TagView; definition: Root; discussions: Discussion[]; shelves: TagShelf[] }
