import { siteLanguage } from '#lib/language'

/** An average rating with one decimal, such as "4.0". */
export const formatRating = (rating: number): string =>
  Number(rating.toFixed(1)).toLocaleString(siteLanguage(), { minimumFractionDigits: 1 })
