import { t } from '#lib/translation/t'
import { hasSeatLink } from './personal-links.ts'

export const seatWarning = (): string => t('Anyone who has your links takes part as you, so keep them to yourself.')

/** A calendar entry's description, with the warning if it or the location has such a link. */
export function withSeatWarning(description: string, location: string | null): string {
  return hasSeatLink(`${description} ${location}`) ? `${description}\n\n${seatWarning()}` : description
}
