import type { DeskResource, ResourceKind } from '../view.ts'

/** A suggestion that waits for an organizer. `by` is the member's name, or null for an import. */
export type Suggestion = Omit<DeskResource, 'slug' | 'url'> & { url: string; by: string | null }

/** The text fields with which the form for a URL starts. */
export type Prefilled = {
  url: string
  kind: ResourceKind
  title: string
  author: string
  year: string
  line?: string
  tags?: string
}

/** What we know about a URL. `read` says whether its page told us a title. */
export type LookUp =
  | { is: 'in-library'; slug: string; title: string }
  | { is: 'suggested' }
  | { is: 'new'; values: Prefilled; read: boolean }
