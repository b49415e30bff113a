import type { Lists, RecordOf, SiteRecord } from '#lib/export/community/schema'
import type { ExportedItem, Problem, SourceFile, Verdict } from '#lib/import/model'

/** A row of an export's preview. `detail` is a short description, such as a date or URL. */
export type ExportRow = ExportedItem & { detail: string }

/**
 * An export, and which of its rows the organizer selected. `remarks` describe its people before any comparison with the
 * site.
 */
export type ExportPlan = { community: CommunityPlan; verdicts: Verdict<ExportRow>[]; file: string; remarks: Problem[] }

/** The parsed and validated contents of a Quorum export. */
export type CommunityPlan = {
  /** What the preview lists. RSVPs, roles, notes and boards come with their event. */
  rows: ExportRow[]
  /** The number of distinct email addresses. */
  people: number
  /** One key for all the export's people, so that a second import doesn't restore anyone who was deleted. */
  peopleKey: string
  site: SiteRecord | null
  logo: SourceFile | null
  lists: Lists
  pictures: (RecordOf<'pictures'> & { large: SourceFile; small: SourceFile })[]
}

/** Builds the key of each kind of row. Keys are stable across sites, since exports keep their ids. */
export const keyOf = {
  site: 'quorum site',
  text: ({ key }: RecordOf<'texts'>): string => `quorum text ${key}`,
  series: ({ id }: { id: string }): string => `quorum series ${id}`,
  event: ({ id }: { id: string }): string => `quorum event ${id}`,
  topic: ({ eventId, id }: { eventId: string; id: string }): string => `quorum topic ${eventId} ${id}`,
  resource: ({ id }: { id: string }): string => `quorum resource ${id}`,
  page: ({ id }: { id: string }): string => `quorum page ${id}`,
  tag: ({ name }: RecordOf<'tags'>): string => `quorum tag ${name}`,
}
