import { t } from '#lib/translation/t'

/** Says how many seats a guest with plus-ones has. */
export function partySeatsText(plusOnes: number): string {
  return t(
    'You have {seats} seats: yours, and {plusOnes, plural, one {one for your guest} other {# for your guests}}.',
    {
      seats: 1 + plusOnes,
      plusOnes,
    },
  )
}
