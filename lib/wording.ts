import { perLanguage } from './language.ts'

// This file formats numbers, plurals and lists.

const conjunction = perLanguage((language) => new Intl.ListFormat(language))
const disjunction = perLanguage((language) => new Intl.ListFormat(language, { type: 'disjunction' }))
const numbers = perLanguage((language) => new Intl.NumberFormat(language))

export const formatNumber = (value: number): string => numbers().format(value)

/** A number with its noun in singular or plural: "1 vote", "1,200 votes". */
export function formatCount(count: number, one: string, many = `${one}s`): string {
  return `${formatNumber(count)} ${count === 1 ? one : many}`
}

/** Joins items as "Ana, Bo, and Cy". */
export const joinWithAnd = (items: readonly string[]): string => conjunction().format(items)

/** Joins items as "Ana, Bo, or Cy". */
export const joinWithOr = (items: readonly string[]): string => disjunction().format(items)
