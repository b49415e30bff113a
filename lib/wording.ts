import { perLanguage } from './language.ts'

// This file formats numbers and lists.

const conjunction = perLanguage((language) => new Intl.ListFormat(language))
const disjunction = perLanguage((language) => new Intl.ListFormat(language, { type: 'disjunction' }))
const numbers = perLanguage((language) => new Intl.NumberFormat(language))

export const formatNumber = (value: number): string => numbers().format(value)

/** Joins items as "Ana, Bo, and Cy". */
export const joinWithAnd = (items: readonly string[]): string => conjunction().format(items)

/** Joins items as "Ana, Bo, or Cy". */
export const joinWithOr = (items: readonly string[]): string => disjunction().format(items)
