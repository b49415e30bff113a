import type { Privacy } from '#lib/board/model/state'

/** The privacy rows shown on an event's page, board and published notes. Empty if nothing is private. */
export function privacySummaryRowsOf({ chathamHouse, notesHidden }: Privacy): { label: string; value: string }[] {
  return [
    ...(chathamHouse ? [{ label: 'Rule', value: 'Chatham House: share what was said, but not who said it.' }] : []),
    ...(notesHidden ? [{ label: 'Board', value: 'Only people who take part can read the board’s notes.' }] : []),
  ]
}

/** A sentence that says which privacy settings a copied event inherits. Null if nothing is private. */
export function inheritedPrivacyText({ chathamHouse, notesHidden }: Privacy): string | null {
  const kept = [chathamHouse && 'the Chatham House Rule', notesHidden && 'private notes on the board'].filter(Boolean)
  return kept.length > 0 ? `The copy keeps ${kept.join(' and ')}. You can change that in its board’s settings.` : null
}
