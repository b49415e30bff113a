import { dueSuffix } from '#domains/notes/text/rules-headings'
import { findItemLines } from '#domains/notes/text/rules-item-lines'
import { withoutNamesInBrackets } from '#domains/notes/text/rules-names-in-brackets'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { normalizeForMatching } from '#lib/text/find-in-markdown'

// The site writes a name only in brackets after an action. These functions find it there, and remove it.

/** An item of the board. An action has an `owner`, whose `shownName` is null unless the board names them. */
export type OwnedItem = { text: string; owner?: { id: string; shownName: string | null } | undefined }

export const nameKeyOf = normalizeForMatching

/** What stands in brackets after these actions, apart from their dates. */
export function namesAfterActions<Item extends OwnedItem>(
  markdown: string,
  actions: readonly Item[],
): Map<Item, string> {
  if (actions.length === 0) return new Map()

  const lines = markdown.split('\n').filter((line) => line.endsWith(')'))

  const names = findItemLines(lines, actions).flatMap(({ written, words, items }) => {
    const rest = written.slice(written.indexOf(words) + words.length)
    const name = /^ \((.*?)(?:, )?\)$/.exec(rest.replace(dueSuffix, ''))?.[1]
    return name ? items.map((item) => [item, name] as const) : []
  })
  return new Map(names)
}

/**
 * Returns a function that removes names from the brackets of every action, however it is worded. Dates stay, and so do the
 * names of others, also of a namesake after their own action.
 * @param shownKeys - the names that the board shows
 */
export function makeNameFilter(
  items: readonly OwnedItem[],
  isGoneName: (key: string) => boolean,
  shownKeys: readonly string[],
): (markdown: string) => string {
  const clean = (line: string, ownKeys: readonly string[] = []) =>
    withoutNamesInBrackets(line, (name) => {
      const key = nameKeyOf(name)
      if (isGoneName(key) && !ownKeys.includes(key)) return 'gone'
      return shownKeys.includes(key) ? 'shown' : undefined
    })

  // Finding the actions parses the text, which few need. Versions share most of their lines.
  const known = new Map<string, boolean>()
  const hasName = (line: string) => known.getOrInsertComputed(line, () => clean(line) !== line)

  return (markdown) => {
    const lines = markdown.split('\n')
    if (!lines.some(hasName)) return markdown

    const actions = findActionLines(markdown, items)
    return lines.map((line, at) => (actions.has(at) ? clean(line, actions.get(at)) : line)).join('\n')
  }
}

/** The index of each action's line, with the names that the board shows for that action. */
function findActionLines(markdown: string, items: readonly OwnedItem[]): Map<number, string[]> {
  const lines = markdown.split('\n')
  const found = findItemLines(lines, items)
  const foundItems = new Set(found.flatMap((line) => line.items))

  // An action in other words, under a heading in other words, can be any list item that ends in brackets.
  const lacksAction = items.some((item) => item.owner?.shownName === null && !foundItems.has(item))
  const isUnknownItem = (line: string, at: number) =>
    /^\s*(?:[*+-]|\d+[.)]) .*\)\W{0,9}$/.test(line) && !found.some((one) => one.at === at)
  const unnamed = [
    ...findActionItems(markdown).flatMap((action) => action.lines),
    ...lines.flatMap((line, at) => (lacksAction && isUnknownItem(line, at) ? at : [])),
  ]

  const ofBoard = found
    .filter((line) => line.items.some(({ owner }) => owner))
    .map(({ at, items: own }) => [at, own.flatMap(({ owner }) => owner?.shownName ?? []).map(nameKeyOf)] as const)
  return new Map([...unnamed.map((at) => [at, [] as string[]] as const), ...ofBoard])
}
