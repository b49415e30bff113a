import { t, tIn } from '#lib/translation/t'

/** The label of the button that opens the call. With shared seats, guests at the table see it too, so it says where to. */
export function joinLabelOf(mode: string, hasSeparateSeats: boolean): string {
  return mode === 'hybrid' && !hasSeparateSeats ? t('Join the call') : tIn('online meeting', 'Join')
}
