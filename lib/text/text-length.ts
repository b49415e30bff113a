import { t } from '#lib/translation/t'

// Limits and messages that browsers need too. They are apart from schemas.ts, which would load Zod.

/** The longest search, in characters. */
export const maxQueryLength = 300

/** The longest description of a photo in an event’s notes. */
export const maxPhotoAltLength = 300

/** The largest number of people for an offered room. */
export const maxRoomCapacity = 999_999

export function tooLongMessage(field: string, max: number): string {
  return t('{field} can have up to {max} characters.', { field, max })
}

export function searchTooLongMessage(): string {
  return t('That’s too long to search for. Use up to {max} characters.', { max: maxQueryLength })
}

export function roomTooLargeMessage(): string {
  return t('Enter a number up to {max, number}.', { max: maxRoomCapacity })
}
