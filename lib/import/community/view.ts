import type { Lists, RecordOf, SiteRecord } from '../../export/community/schema.ts'
import type { Exported, Problem, SourceFile, Verdict } from '../model.ts'

/** A row of the preview. `detail` is its date, its address or the like. */
export type ExportRow = Exported & { detail: string }

/** An export, with which of its rows the organizer wants. `remarks` are about its people, whatever the site has. */
export type ExportPlan = { community: CommunityPlan; verdicts: Verdict<ExportRow>[]; file: string; remarks: Problem[] }

/** What an export of this site holds, read and checked. */
export type CommunityPlan = {
  /** What the preview lists. RSVPs, roles, notes and boards come with their event. */
  rows: ExportRow[]
  /** The number of different email addresses. */
  people: number
  /** Stands for all its people, so that importing it again brings back no one who was deleted. */
  peopleKey: string
  site: SiteRecord | null
  logo: SourceFile | null
  lists: Lists
  pictures: (RecordOf<'pictures'> & { large: SourceFile; small: SourceFile })[]
}

/** The keys of the rows. Ids stay the same from site to site, and so do these. */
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
