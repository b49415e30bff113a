import type { BoardDefaults } from './schema-board-defaults.ts'
import type { Admission } from './view.ts'

/** The privacy settings that a series gives its events. */
export type SeriesPrivacy = Pick<BoardDefaults, 'chathamHouse' | 'notesHidden' | 'admission'>

/** The settings that say who can join a board and who sees what. A copy inherits them. */
export type InheritedPrivacy = SeriesPrivacy &
  Pick<BoardDefaults, 'topicsHidden' | 'authorsHidden' | 'votesHidden' | 'votesNamed'>

/** Whether `after` admits no one new. `guests` is the most open and `rsvps` the strictest. The others have no order. */
export function admitsNoMore(before: Admission, after: Admission): boolean {
  return before === after || before === 'guests' || after === 'rsvps'
}

/** The stricter choice for each setting. Where neither is stricter, that of `first`. */
export function stricterSeriesPrivacyOf(first: SeriesPrivacy, second: SeriesPrivacy): SeriesPrivacy {
  return {
    chathamHouse: first.chathamHouse || second.chathamHouse,
    notesHidden: first.notesHidden || second.notesHidden,
    admission: admitsNoMore(first.admission, second.admission) ? second.admission : first.admission,
  }
}

export function stricterPrivacyOf(first: InheritedPrivacy, second: InheritedPrivacy): InheritedPrivacy {
  return {
    ...stricterSeriesPrivacyOf(first, second),
    topicsHidden: first.topicsHidden || second.topicsHidden,
    authorsHidden: first.authorsHidden || second.authorsHidden,
    votesHidden: first.votesHidden || second.votesHidden,
    votesNamed: first.votesNamed && second.votesNamed,
  }
}
