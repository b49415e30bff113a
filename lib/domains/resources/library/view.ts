import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'

/** The kinds of resources, in the order in which the library shows them. */
export const resourceKinds = perLanguage(
  () =>
    ({
      book: { one: t('Book'), many: t('Books') },
      course: { one: t('Course'), many: t('Courses') },
      paper: { one: tIn('kind of resource', 'Paper'), many: tIn('kind of resource', 'Papers') },
      article: { one: t('Article'), many: t('Articles') },
      talk: { one: tIn('kind of resource', 'Talk'), many: tIn('kind of resource', 'Talks') },
      video: { one: t('Video'), many: t('Videos') },
      interview: { one: t('Interview'), many: t('Interviews') },
      discussion: { one: t('Discussion'), many: t('Discussions') },
      list: { one: t('List'), many: t('Lists') },
      site: { one: tIn('kind of resource', 'Site'), many: tIn('kind of resource', 'Sites') },
      tool: { one: t('Tool'), many: t('Tools') },
      problem: { one: t('Problem'), many: t('Problems') },
    }) as const,
)

export type ResourceKind = keyof ReturnType<typeof resourceKinds>

export const resourceKindOrder: ResourceKind[] = [
  'book',
  'course',
  'paper',
  'article',
  'talk',
  'video',
  'interview',
  'discussion',
  'list',
  'site',
  'tool',
  'problem',
]

export function isResourceKind(text: string): text is ResourceKind {
  return Object.hasOwn(resourceKinds(), text)
}

/** Parses a stored resource kind. An unknown kind, as written by a later release, counts as `site`. */
export function resourceKindOf(text: string): ResourceKind {
  return isResourceKind(text) ? text : 'site'
}
