import GithubSlugger from 'github-slugger'
import type { Element, Root, RootContent } from 'hast'
import { visit } from 'unist-util-visit'
import { truncateText } from '#lib/text/schemas'
import { textOf } from './excerpt.ts'

// The most characters of code to highlight, per block and per text. Highlighting is slow: it runs several regular
// expressions at each character.
const highlightLimits = { block: 4_000, all: 12_000 }
const highlightedLanguage =
  /^language-(?:bash|go|golang|js|javascript|json|py|python|rs|rust|sh|sql|ts|typescript|yaml|yml)$/

const isElement = (node: RootContent): node is Element => node.type === 'element'

/** Moves all headings down one level if the text has an h1, which is reserved for the page's title. */
export function demoteHeadings(tree: Root): void {
  const headings = tree.children.filter(isElement).filter(({ tagName }) => /^h[1-6]$/.test(tagName))
  if (!headings.some(({ tagName }) => tagName === 'h1')) return
  for (const heading of headings) heading.tagName = `h${Math.min(6, Number(heading.tagName[1]) + 1)}`
}

/** Gives headings ids made from their text, with a prefix so that they cannot clash with the page's ids. */
export function addHeadingIds(tree: Root): void {
  const slugger = new GithubSlugger()
  for (const node of tree.children.filter(isElement)) {
    if (!/^h[2-4]$/.test(node.tagName)) continue
    node.properties = { ...node.properties, id: `s-${slugger.slug(truncateText(textOf(node), 100))}` }
  }
}

/** Removes the language of code blocks that are too long or in an unsupported language, so that they are not highlighted. */
export function limitHighlighting(tree: Root): void {
  let all = 0
  visit(tree, 'element', (code, _, parent) => {
    if (code.tagName !== 'code' || parent?.type !== 'element' || parent.tagName !== 'pre') return

    const { length } = textOf(code)
    all += length
    const named = [code.properties.className].flat().some((name) => highlightedLanguage.test(String(name)))
    if (!named || length > highlightLimits.block || all > highlightLimits.all) delete code.properties.className
  })
}
