import type { Privacy } from '#domains/board/model/state'
import { t } from '#lib/translation/t'

export const chathamHouseText = (): string => t('Chatham House: share what was said, but not who said it.')

/** The row about the Chatham House Rule on an event's page and its published notes. Empty if the rule doesn't apply. */
export function privacySummaryRowsOf({ chathamHouse }: Privacy): { label: string; value: string }[] {
  return chathamHouse ? [{ label: t('Rule'), value: chathamHouseText() }] : []
}

/** What a board says about its privacy. Empty if nothing is private. */
export function boardPrivacyText({ chathamHouse, notesHidden }: Privacy): string {
  const texts = [
    chathamHouse && chathamHouseText(),
    notesHidden && t('Only people who take part can read the board’s notes.'),
  ]
  return texts.filter(Boolean).join(' ')
}

/** A sentence that says which privacy settings a copied event inherits. Null if nothing is private. */
export function inheritedPrivacyText({ chathamHouse, notesHidden }: Privacy): string | null {
  if (chathamHouse && notesHidden)
    return t(
      'The copy keeps the Chatham House Rule and private notes on the board. You can change that in its board’s settings.',
    )
  if (chathamHouse) return t('The copy keeps the Chatham House Rule. You can change that in its board’s settings.')
  return notesHidden
    ? t('The copy keeps private notes on the board. You can change that in its board’s settings.')
    : null
}

/** The summary of settings that limit no one. */
export function openToAllText(membersOnly: boolean): string {
  return membersOnly ? t('Open to all members') : t('Open to everyone')
}
