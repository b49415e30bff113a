import type { Nodes } from 'hast'
import { toHtml } from 'hast-util-to-html'
import rehypeParse from 'rehype-parse'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import remarkRehype from 'remark-rehype'
import { unified } from 'unified'
import { withoutTrackingParameters } from '#lib/tracking'

/** What a reader gets from a page: its text, and where its links lead. */
export type Seen = { text: string; urls: string[] }

const standard = unified()
  .use(remarkParse)
  .use(remarkGfm, { singleTilde: false })
  .use(remarkRehype, { allowDangerousHtml: true })
const browser = unified().use(rehypeParse, { fragment: true })

/** What the trees of pages show. */
export function seenIn(...trees: Nodes[]): Seen {
  const urls: string[] = []
  const textOf = (node: Nodes): string => {
    if (node.type === 'text') return node.value
    if (node.type === 'root') return node.children.map(textOf).join('')
    if (node.type !== 'element') return ''
    const { tagName, properties } = node
    if (/^(?:script|style)$/.test(tagName) || 'dataFootnoteBackref' in properties) return ''
    if (/^https?:/.test(String(properties.href)))
      urls.push(decodeURI(withoutTrackingParameters(String(properties.href))))
    const gap = /^(?:a|b|i|u|em|strong|del|span|code)$/.test(tagName) ? '' : ' '
    return gap + node.children.map(textOf).join('') + gap
  }
  return { text: trees.map(textOf).join(' '), urls }
}

/** What a browser shows of HTML. */
export const seenInHtml = (html: string): Seen => seenIn(browser.parse(html))

/** What a standard renderer, which knows nothing of the import, shows of Markdown. */
export function seenInMarkdown(markdown: string): Seen {
  return seenInHtml(toHtml(standard.runSync(standard.parse(markdown)), { allowDangerousHtml: true }))
}

/** The words and addresses of a source that neither arrived nor are named in a remark, and the marks that are new. */
export function faultsOf(source: Seen, result: Seen, remarks = ''): string[] {
  const wordsOf = (text: string) =>
    new Set(text.replace(/https?:\S+/g, (url) => withoutTrackingParameters(url)).match(/[\p{L}\p{N}]+/gu))
  const arrived = wordsOf(`${result.text} ${result.urls.join(' ')} ${remarks}`)
  // A standard renderer cuts the last underscore off a bare address.
  const urls = result.urls.flatMap((url) => [url, url.replace(/_$/, '')])
  const count = (text: string, mark: string) => text.split(mark).length
  return [
    ...[...wordsOf(source.text)].filter((word) => !arrived.has(word)).map((word) => `lost the word ${word}`),
    ...source.urls.filter((url) => !urls.includes(url) && !remarks.includes(url)).map((url) => `lost ${url}`),
    ...['\\', '<', '>', '*', '_', '`', '~', '[', ']', '|', '#', '&']
      .filter((mark) => count(result.text, mark) > count(source.text, mark))
      .map((mark) => `gained ${mark}`),
  ]
}
