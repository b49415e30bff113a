// This file formats English plurals and lists.

const conjunction = new Intl.ListFormat('en-US')
const disjunction = new Intl.ListFormat('en-US', { type: 'disjunction' })

/** A number with its noun in singular or plural: "1 vote", "1,200 votes". */
export function formatCount(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString('en-US')} ${count === 1 ? one : many}`
}

/** Joins items as "Ana, Bo, and Cy". */
export const joinWithAnd = (items: readonly string[]): string => conjunction.format(items)

/** Joins items as "Ana, Bo, or Cy". */
export const joinWithOr = (items: readonly string[]): string => disjunction.format(items)
