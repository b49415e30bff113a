import { escapeAllMarkdown } from '#lib/markdown/escape'
import { hasWordsOf, normalizeForMatching } from '#lib/text/find-in-markdown'
import { lineMarkdown } from './rules.ts'
import { dueSuffix } from './rules-headings.ts'

// The site wrote a name if it stands in brackets after an action that the board gives to that person.

/** An action on the board: its present and earlier texts, and its owner's names as Markdown. */
export type OwnedAction = { texts: readonly string[]; names: readonly string[] }

/** A text in each way that a draft may have written it. */
export function spellingsOf(text: string): string[] {
  return [...new Set([lineMarkdown({ kind: 'note', text }).slice('- '.length), escapeAllMarkdown(text), text])]
}

/** What stands in brackets after an action in these notes, apart from its date. That finds a name that has changed since. */
export function namesAfter(text: string, markdown: string): string[] {
  const starts = spellingsOf(text).map((spelling) => `- ${spelling} (`)

  return markdown.split('\n').flatMap((whole) => {
    const line = whole.trim().replace(/(?<=^- )\[[ x]\] /i, '')
    const start = starts.find((one) => line.startsWith(one))
    if (!start || !line.endsWith(')')) return []

    return line.replace(dueSuffix, '').slice(start.length, -1).replace(/, $/, '') || []
  })
}

const wordsOf = (text: string) => normalizeForMatching(text).match(/[\p{L}\p{N}]+/gu) ?? []

function hasHalfTheWordsOf(item: string, text: string): boolean {
  const present = new Set(wordsOf(item))
  const words = wordsOf(text)
  return words.length > 0 && words.filter((word) => present.has(word)).length >= words.length / 2
}

/** An item is the action if it has its words. Only if no item has, an editor may have reworded it. */
function makeActionTest(lines: readonly string[], texts: readonly string[]): (item: string) => boolean {
  const isVerbatim = (item: string) =>
    texts.some((text) => normalizeForMatching(item).includes(normalizeForMatching(text)) || hasWordsOf(item, text))
  return (item) => isVerbatim(item) || (texts.some((text) => hasHalfTheWordsOf(item, text)) && !lines.some(isVerbatim))
}

function withoutName(line: string, name: string, isAction: (item: string) => boolean): string {
  const at = Math.max(line.lastIndexOf(` (${name})`), line.lastIndexOf(` (${name}, `))
  const before = line.slice(0, at)
  if (at < 0 || !isAction(before)) return line

  const after = line.slice(at + ` (${name}`.length)
  return after.startsWith(')') ? before + after.slice(1) : `${before} (${after.slice(', '.length)}`
}

/** Removes the owners' names after their actions, also if an editor has reworded an action a little. Dates stay. */
export function withoutOwnerNames(markdown: string, actions: readonly OwnedAction[]): string {
  let lines = markdown.split('\n')
  for (const { texts, names } of actions) {
    const isAction = makeActionTest(lines, texts)
    for (const name of names) lines = lines.map((line) => withoutName(line, name, isAction))
  }
  return lines.join('\n')
}
