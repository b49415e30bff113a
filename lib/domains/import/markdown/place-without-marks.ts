import type { Nodes } from 'mdast'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { textOf } from '#lib/markdown/syntax-tree-helpers'
import { parseEmbeddedText } from './parse-into-sections.ts'

/** Stands before the place while it is parsed, so that "1. Stock" doesn't begin a list. */
const prefix = 'x '

/** A place that may be written in Markdown, as one line of plain text. A link's URL stays, since it may lead to the call. */
export function placeWithoutMarks(place: string, reading: ReaderContext): string {
  const blocks = parseEmbeddedText(prefix + place, reading)
  const lines = blocks.map(wordsAndUrlsOf).join('\n').slice(prefix.length).split('\n')

  return lines
    .map((line) => line.trim().replace(/,$/, ''))
    .filter(Boolean)
    .join(', ')
}

function wordsAndUrlsOf(node: Nodes): string {
  if (node.type === 'link') {
    const label = textOf(node)
    const isOwnUrl = node.url === label || node.url === `http://${label}`
    return isOwnUrl || !/^https?:/i.test(node.url) ? label : `${label} (${node.url})`
  }

  return /^(?:paragraph|strong|emphasis)$/.test(node.type) && 'children' in node
    ? node.children.map(wordsAndUrlsOf).join('')
    : textOf(node)
}
