import { topicSlugOf, uniqueSlugMaker } from '#lib/text/slugs'
import type { Section } from './rules.ts'

/** A topic as it was saved. Its `formerSlugs` redirect to `slug`. */
export type SavedTopic = { id: string; slug: string; formerSlugs: string[]; title: string; text: string }

/** A topic to save, with its slug. It has an id if it matches a saved topic. */
export type TopicWithSlug = Section & { id?: string; slug: string; formerSlugs: string[] }

const maxFormerSlugs = 20
/** Limits both the changed and the saved topics that are compared for similarity, as every pair takes time. */
const maxCompared = 100

/**
 * Assigns each topic its slug. A topic keeps its id when it is moved, renamed or rewritten. A new title gives a new
 * slug, so a person's name that is cut from a title also leaves the URL. The old slug redirects if it was public.
 */
export function assignTopicSlugs(
  sections: readonly Section[],
  saved: readonly SavedTopic[],
  arePublic: boolean,
): TopicWithSlug[] {
  const earlier = matchSavedTopics(sections, saved)
  const keptSlug = (section: Section) => {
    const before = earlier.get(section)
    return before?.slug && topicSlugOf(before.title) === topicSlugOf(section.title) ? before.slug : null
  }
  const kept = new Set(sections.map(keptSlug))
  const freeSlug = uniqueSlugMaker((slug) => kept.has(slug))
  return sections.map((section) => {
    const slug = keptSlug(section) ?? freeSlug(topicSlugOf(section.title))
    const before = earlier.get(section)
    if (!before) return { ...section, slug, formerSlugs: [] }
    const formerSlugs = arePublic
      ? [...new Set([...before.formerSlugs, before.slug])].filter((former) => former !== '' && former !== slug)
      : before.formerSlugs
    return { ...section, id: before.id, slug, formerSlugs: formerSlugs.slice(-maxFormerSlugs) }
  })
}

type Words = Pick<Section, 'title' | 'text'>

/** Matches each section to a saved topic: an identical one, else one with the same title, else the most similar. */
function matchSavedTopics(sections: readonly Section[], saved: readonly SavedTopic[]): Map<Section, SavedTopic> {
  const found = new Map<Section, SavedTopic>()
  const left = new Set(saved)
  const open = () => sections.filter((section) => !found.has(section))
  const pair = (section: Section, topic: SavedTopic | undefined) => {
    if (topic && !found.has(section) && left.delete(topic)) found.set(section, topic)
  }
  for (const keyOf of [({ title, text }: Words) => `${title}\n${text}`, ({ title }: Words) => title]) {
    const same = Map.groupBy(left, keyOf)
    for (const section of open()) pair(section, same.get(keyOf(section))?.shift())
  }
  const before = [...left].slice(0, maxCompared).map((topic) => ({ topic, ...wordsOf(topic) }))
  const candidates = open()
    .slice(0, maxCompared)
    .flatMap((section) => {
      const now = wordsOf(section)
      return before.flatMap(({ topic, title, text }) => {
        const [inTitle, inText] = [wordOverlap(now.title, title), wordOverlap(now.text, text)]
        const stayed = sections.indexOf(section) === saved.indexOf(topic) && section.text === topic.text
        return inTitle >= 0.5 || inText > 0.5 || stayed ? [{ section, topic, likeness: inTitle + inText }] : []
      })
    })
  for (const { section, topic } of candidates.toSorted((a, b) => b.likeness - a.likeness)) pair(section, topic)
  return found
}

function wordsOf({ title, text }: Words): Record<keyof Words, Set<string>> {
  const split = (words: string) => new Set(words.toLowerCase().match(/[\p{L}\p{N}]+/gu))
  return { title: split(title), text: split(text) }
}

/** The share of words that two texts have in common, from 0 to 1. */
function wordOverlap(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  const shared = [...a].filter((word) => b.has(word)).length
  return shared === 0 ? 0 : (2 * shared) / (a.size + b.size)
}
