import { wholeItemKeyOf } from '#lib/text/find-in-markdown'
import { type Passage, passagesOf } from './rules-passages.ts'
import { similarPairsOf } from './rules-similar-texts.ts'

/** A passage of the notes, and the items that it stands for, which all have one wording. `words` is its part that they match. */
export type ItemLine<Item> = Pick<Passage, 'at' | 'written' | 'isMergedTitle'> & { words: string; items: Item[] }

/**
 * Says which lines of the notes stand for a board's items. An item has the lines with its wording. Otherwise it has the most
 * similar line, if that is clearly similar and stands for no other item. So pass all of the board's items, not only those of
 * interest. Of two that are equally similar to a line, the earlier one gets it.
 */
export function findItemLines<Item extends { text: string }>(
  lines: readonly string[],
  items: readonly Item[],
): ItemLine<Item>[] {
  const wordings = groupByWording(items)
  const passages = passagesOf(lines)
  const found = new Map<Passage, ItemLine<Item>>()
  const matched = new Set<Wording<Item>>()
  const match = (passage: Passage, words: string, wording: Wording<Item>) => {
    const { at, written, isMergedTitle } = passage
    found.set(passage, { at, written, isMergedTitle, words, items: wording.items })
    matched.add(wording)
  }

  for (const passage of passages)
    for (const words of passage.readings) {
      const wording = wordings.get(wholeItemKeyOf(words))
      if (wording && !found.has(passage)) match(passage, words, wording)
    }

  const unmatched = [...wordings.values()].filter((wording) => !matched.has(wording))
  const candidates = passages.filter((passage) => !found.has(passage)).flatMap(candidatesOf)
  for (const { original, edited } of similarPairsOf(unmatched, candidates))
    if (!matched.has(original) && !found.has(edited.passage)) match(edited.passage, edited.reading, original)

  return passages.flatMap((passage) => found.get(passage) ?? [])
}

/** An editor may have linked some words, so each reading also counts without the addresses of its links. */
function candidatesOf(passage: Passage): { passage: Passage; reading: string; words: string }[] {
  return [...passage.readings, ...passage.looseReadings].flatMap((reading) =>
    [...new Set([reading, reading.replace(/\]\([^\s)]+\)/g, ']')])].map((words) => ({ passage, reading, words })),
  )
}

type Wording<Item> = { words: string; items: Item[] }

function groupByWording<Item extends { text: string }>(items: readonly Item[]): Map<string, Wording<Item>> {
  const wordings = new Map<string, Wording<Item>>()
  for (const item of items) {
    const key = wholeItemKeyOf(item.text)
    const wording = wordings.get(key) ?? { words: item.text, items: [] }
    wording.items.push(item)
    wordings.set(key, wording)
  }
  return wordings
}
