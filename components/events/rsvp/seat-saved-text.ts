import type { SeatMode } from '#domains/events/schema'
import { t } from '#lib/translation/t'

/** @param mode - null unless the event has separate seats */
export function seatSavedText(mode: SeatMode | null): string {
  if (!mode) return t('Your seat is saved.')
  return mode === 'online' ? t('Your online seat is saved.') : t('Your in-person seat is saved.')
}
