// English plurals and lists.

const conjunction = new Intl.ListFormat('en-US')
const disjunction = new Intl.ListFormat('en-US', { type: 'disjunction' })

/** "1 vote", "1,200 votes". */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString('en-US')} ${count === 1 ? one : many}`
}

/** "Ana, Bo, and Cy". */
export const withAnd = (items: readonly string[]): string => conjunction.format(items)

/** "Ana, Bo, or Cy". */
export const withOr = (items: readonly string[]): string => disjunction.format(items)
