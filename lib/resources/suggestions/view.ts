import type { ManagedResource, ResourceKind } from '#lib/resources/view'

/** A suggestion that waits for an organizer. `by` is the member's name, or null for an import. */
export type Suggestion = Omit<ManagedResource, 'slug' | 'url'> & { url: string; by: string | null }

/** The initial values of the form that adds or suggests a URL. */
export type PrefilledResource = {
  url: string
  kind: ResourceKind
  title: string
  author: string
  year: string
  line?: string
  tags?: string
}

/** The result of looking up a URL. `read` is true if a title was found for it. */
export type UrlLookup =
  | { is: 'in-library'; slug: string; title: string }
  | { is: 'suggested' }
  | { is: 'new'; values: PrefilledResource; read: boolean }
