/** The kinds of resources, in the order in which the library shows them. */
export const resourceKinds = {
  book: { one: 'Book', many: 'Books' },
  course: { one: 'Course', many: 'Courses' },
  paper: { one: 'Paper', many: 'Papers' },
  article: { one: 'Article', many: 'Articles' },
  talk: { one: 'Talk', many: 'Talks' },
  video: { one: 'Video', many: 'Videos' },
  interview: { one: 'Interview', many: 'Interviews' },
  discussion: { one: 'Discussion', many: 'Discussions' },
  list: { one: 'List', many: 'Lists' },
  site: { one: 'Site', many: 'Sites' },
  tool: { one: 'Tool', many: 'Tools' },
  problem: { one: 'Problem', many: 'Problems' },
} as const

export type ResourceKind = keyof typeof resourceKinds

export const resourceKindOrder = Object.keys(resourceKinds) as ResourceKind[]

export function isResourceKind(text: string): text is ResourceKind {
  return Object.hasOwn(resourceKinds, text)
}

/** Parses a stored resource kind. An unknown kind, as written by a later release, counts as `site`. */
export function resourceKindOf(text: string): ResourceKind {
  return isResourceKind(text) ? text : 'site'
}

/** A book, video, tool or the like. `url` is null if unknown. `line` is a one-sentence description, or empty. */
export type ResourceView = {
  slug: string
  title: string
  url: string | null
  kind: ResourceKind
  author: string | null
  year: number | null
  line: string
}

/** A resource with its id and tags, as organizers see it in the editor. */
export type ManagedResource = ResourceView & { id: string; tags: string[] }

export type SavedResource = ManagedResource & { otherNames: string[]; revision: number }

/** The fields of a resource that an organizer can edit. If `otherNames` is omitted, the saved names are kept. */
export type ResourceFields = Omit<ManagedResource, 'id' | 'slug'> & { otherNames?: string[] }
