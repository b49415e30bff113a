import { escapeAllMarkdown } from '#lib/markdown/escape'
import { hasWordsOf } from '#lib/text/find-in-markdown'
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

function withoutName(line: string, name: string, texts: readonly string[]): string {
  const at = Math.max(line.lastIndexOf(` (${name})`), line.lastIndexOf(` (${name}, `))
  const before = line.slice(0, at)
  if (at < 0 || !texts.some((text) => hasWordsOf(before, text))) return line

  const after = line.slice(at + ` (${name}`.length)
  return after.startsWith(')') ? before + after.slice(1) : `${before} (${after.slice(', '.length)}`
}

/** Removes the owners' names after their actions, also if an editor has added words to an action. Dates stay. */
export function withoutOwnerNames(markdown: string, actions: readonly OwnedAction[]): string {
  let lines = markdown.split('\n')
  for (const { texts, names } of actions)
    for (const name of names) lines = lines.map((line) => withoutName(line, name, texts))
  return lines.join('\n')
}
