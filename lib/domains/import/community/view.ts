import type { Lists, RecordOf, SiteRecord } from '#domains/export/community/schema'
import type { ExportRow, Problem, SourceFile, Verdict } from '#domains/import/planned-item-types'

/**
 * The plan for importing a Quorum export. `verdicts` say which preview rows the organizer selected. `remarks` are preliminary warnings
 * about the export's people, shown until the export has been compared with this site.
 */
export type ExportPlan = { community: CommunityPlan; verdicts: Verdict<ExportRow>[]; file: string; remarks: Problem[] }

/** The parsed and validated contents of a Quorum export. */
export type CommunityPlan = {
  /** The rows of the import preview. RSVPs, roles, notes and boards have none: they are imported with their event. */
  rows: ExportRow[]
  /** The number of distinct email addresses in the export. */
  people: number
  /** Once this key is recorded, later imports skip the export's people. Otherwise deleted people would come back. */
  peopleKey: string
  site: SiteRecord | null
  logo: SourceFile | null
  lists: Lists
  pictures: (RecordOf<'pictures'> & { large: SourceFile; small: SourceFile })[]
}

/** Builds the key that marks an exported record as imported. Exports keep ids, so it is the same on every site. */
// Not translated: keys.
export const importKeyOf = {
  site: 'quorum site',
  text: ({ key }: RecordOf<'texts'>): string => `quorum text ${key}`,
  series: ({ id }: { id: string }): string => `quorum series ${id}`,
  event: ({ id }: { id: string }): string => `quorum event ${id}`,
  topic: ({ eventId, id }: { eventId: string; id: string }): string => `quorum topic ${eventId} ${id}`,
  resource: ({ id }: { id: string }): string => `quorum resource ${id}`,
  page: ({ id }: { id: string }): string => `quorum page ${id}`,
  tag: ({ name }: RecordOf<'tags'>): string => `quorum tag ${name}`,
}
