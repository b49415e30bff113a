import { isPublishedEvent } from '#domains/events/rules-status'
import type { RecordOf } from '#domains/export/community/schema'
import { type SeriesPrivacy, stricterSeriesPrivacyOf } from '#domains/site/rules-inherited-privacy'
import { defaultBoard } from '#domains/site/schema-board-defaults'
import type { CommunityPlan } from './view.ts'

/**
 * The privacy of a series whose export has none, as the migration `series_privacy` finds it: the strictest of its furthest
 * date, the skipped and canceled dates after that, its last meeting, and the site.
 */
export function presumedSeriesPrivacyOf(id: string, { lists, site }: CommunityPlan, now: Date): SeriesPrivacy {
  const startOf = ({ startsAt }: RecordOf<'events'>) => Date.parse(startsAt)
  const events = lists.events.filter(({ seriesId }) => seriesId === id).sort((a, b) => startOf(a) - startOf(b))
  const furthest = events.findLastIndex(({ status, skippedFrom }) => status !== 'cancelled' && !skippedFrom)
  const held = events.filter((event) => isPublishedEvent(event) && startOf(event) <= now.getTime())

  const defaults = site ?? defaultBoard
  const privacyOf = ({ id: eventId, chathamHouse = false, notesHidden = false }: RecordOf<'events'>): SeriesPrivacy =>
    lists.boards.find((board) => board.eventId === eventId) ?? { ...defaults, chathamHouse, notesHidden }

  const sources = [...events.slice(Math.max(furthest, 0)), ...held.slice(-1)].map(privacyOf)
  return [...sources, defaults].reduce(stricterSeriesPrivacyOf, defaultBoard)
}
