import { findDate } from '../dates.ts'
import type { Reading } from '../model.ts'

const code = /(^ {0,3}(?:```|~~~)[\s\S]*?(?:^ {0,3}(?:```|~~~)|(?![\s\S]))|`[^`\n]{1,500}`)/m

/** Changes a Markdown text, but not its code. `change` gets each part with the number of its first line. */
export function outsideCode(markdown: string, change: (text: string, line: number) => string): string {
  let line = 1
  return markdown
    .split(code)
    .map((part, at) => {
      const changed = at % 2 === 1 ? part : change(part, line)
      line += part.split('\n').length - 1
      return changed
    })
    .join('')
}

const breaksOf = (text: string) => text.replace(/.+/g, '')
const templateTag = /\{%[^%]{0,500}%\}|\{\{[<%][^{}]{0,500}[>%]\}\}/g

/** Turns what site generators, notes apps and plain text have into Markdown. Each line stays where it is. */
export function withoutDialects(text: string, reading: Reading): string {
  const fenced = text
    .replace(/^\{% ?highlight (\w+) [^%\n]*%\}$/gm, '```$1')
    .replace(/^\{% ?endhighlight ?%\}$/gm, '```')
    // Obsidian's comments are private.
    .replace(/%%[\s\S]*?%%/g, (comment) => (reading.inVault ? breaksOf(comment) : comment))
  const markdown = outsideCode(fenced, (part, first) =>
    withoutTemplateTags(part, first, reading)
      .replace(/\{\{ ?site\.(?:base)?url ?\}\}|\{: ?[.#:\w][^{}\n]{0,100}\}|^\[\[?_?TOC_?\]\]?$/gim, '')
      .replace(/\] \((?=https?:)/g, '](')
      // A parenthesis in a URL that is never closed.
      .replace(/(\]\(https?:[^\s()]{1,500})\((?=[^\s()]{0,500}\)(?![^\s(]{0,500}\)))/g, '$1%28')
      .replace(/^[ \t]+(?=\n)|^\*\*$| \^[a-z\d]{6}$/gm, '')
      .replace(/^([ \t]{0,40})[•◦▪‣–][ \t]+/gm, '$1- ')
      .replace(/^> \[!(\w+)\][+-]? *(.*)/gm, (_, kind: string, title: string) => `> **${title.trim() || kind}**`),
  )
  return /^#{1,6} /m.test(markdown) ? markdown : withDatedHeadings(markdown)
}

function withoutTemplateTags(text: string, firstLine: number, reading: Reading): string {
  let [line, seen] = [firstLine, 0]
  return text.replace(templateTag, (tag, at: number) => {
    line += text.slice(seen, at).split('\n').length - 1
    seen = at
    const video = /youtube.*?["' ]([\w-]{11})["' ]/i.exec(tag)?.[1]
    if (video) return `https://www.youtube.com/watch?v=${video}`
    if (!/^\{%-? ?(?:end)?raw/.test(tag)) reading.warn(line, `We left out the template tag ${tag.replace(/\s+/g, ' ')}`)
    return breaksOf(tag)
  })
}

/** In plain text with the notes of several meetings, a short line with a date begins each of them. */
function withDatedHeadings(text: string): string {
  const lines = text.split('\n')
  const begins = lines.map(
    (line, at) =>
      !lines[at - 1] &&
      /^(?!next|\d+\. \D+$)[\p{L}\d][^:|]{5,50}$/iu.test(line) &&
      !/^[=-]{3}/.test(lines[at + 1] ?? '') &&
      !line.endsWith('.') &&
      findDate(line) !== null,
  )
  return begins.filter(Boolean).length < 2
    ? text
    : lines.map((line, at) => (begins[at] ? `# ${line}` : line)).join('\n')
}
