import { posix } from 'node:path'
import GithubSlugger from 'github-slugger'
import type { Element, Root } from 'hast'
import { h } from 'hastscript'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import remarkRehype from 'remark-rehype'
import { unified } from 'unified'
import { textOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import { readManualPicture } from './files.ts'

// Only for the manual: it drops raw HTML, but doesn't sanitize. Users' texts go through lib/markdown.
const processor = unified().use(remarkParse).use(remarkGfm).use(remarkRehype)

type Heading = { id: string; text: string }

export type HelpPage = { title: Heading; contents: (Heading & { parts: Heading[] })[]; tree: Root }

/** Renders a page of the manual. `folder` is its place in docs/, where its relative links start. */
export function renderHelpPage(text: string, folder: string): HelpPage {
  const tree = processor.runSync(processor.parse(text))
  const slugger = new GithubSlugger()

  for (const element of elementsIn(tree)) {
    if (/^h[1-6]$/.test(element.tagName)) element.properties.id = slugger.slug(textOf(element))
    else if (element.tagName === 'a') rewriteLink(element, folder)
    else if (element.tagName === 'img') rewritePicture(element)
    else if (element.tagName === 'pre') foldDiagram(element)
  }

  const title = elementsIn(tree).find(({ tagName }) => tagName === 'h1')
  tree.children = tree.children.filter((node) => node !== title)

  return { title: title ? headingOf(title) : { id: '', text: '' }, contents: contentsOf(tree), tree }
}

export function elementsIn(parent: Root | Element): Element[] {
  return parent.children.flatMap((node) => (node.type === 'element' ? [node, ...elementsIn(node)] : []))
}

function headingOf(element: Element): Heading {
  return { id: String(element.properties.id), text: textOf(element) }
}

function contentsOf(tree: Root): HelpPage['contents'] {
  const contents: HelpPage['contents'] = []

  for (const element of elementsIn(tree)) {
    if (element.tagName === 'h2') contents.push({ ...headingOf(element), parts: [] })
    if (element.tagName === 'h3') contents.at(-1)?.parts.push(headingOf(element))
  }

  return contents
}

/** Points a link at Help. One to a file outside docs/ becomes text. */
function rewriteLink(link: Element, folder: string): void {
  const href = String(link.properties.href)
  if (URL.canParse(href) || href.startsWith('#')) return

  const [file = '', anchor] = href.split('#')
  const name = posix.join(folder, file).replace(/\.md$|\/$/, '')

  if (name.startsWith('..')) Object.assign(link, h('span', link.children))
  else link.properties.href = paths.help(name === 'README' ? '' : name, anchor)
}

/** Links a picture to its full size, for phones. Its size is given, so that anchors stay in place while it loads. */
function rewritePicture(image: Element): void {
  const name = posix.basename(String(image.properties.src))
  const src = paths.helpPicture(name)
  const { width, height } = readManualPicture(name) ?? {}
  const alt = String(image.properties.alt)

  Object.assign(image, h('a', { href: src }, h('img', { src, alt, width, height, loading: 'lazy' })))
}

/** Drawing Mermaid would take a large script, so a diagram is offered as its source. */
function foldDiagram(block: Element): void {
  if (!elementsIn(block).some(({ properties }) => String(properties.className) === 'language-mermaid')) return

  // Not translated: the manual is in English.
  Object.assign(block, h('details.fold', [h('summary', 'Diagram, as Mermaid text'), { ...block }]))
}
