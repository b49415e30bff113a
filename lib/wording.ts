import { perLanguage } from './language.ts'

// This file formats numbers and lists.

const conjunction = perLanguage((language) => new Intl.ListFormat(language))
const disjunction = perLanguage((language) => new Intl.ListFormat(language, { type: 'disjunction' }))
const numbers = perLanguage((language) => new Intl.NumberFormat(language))
const decimals = perLanguage((language) => new Intl.NumberFormat(language, { minimumFractionDigits: 1 }))

export const formatNumber = (value: number): string => numbers().format(value)

/** An average rating with one decimal, such as "4.0". */
export const formatRating = (rating: number): string => decimals().format(Number(rating.toFixed(1)))

/** Joins items as "Ana, Bo, and Cy". */
export const joinWithAnd = (items: readonly string[]): string => conjunction().format(items)

/** Joins items as "Ana, Bo, or Cy". */
export const joinWithOr = (items: readonly string[]): string => disjunction().format(items)
