import type { Root, RootContent } from 'hast'
import { textOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import type { HelpPage } from './render.ts'

/** A heading of the manual, with the text up to the next heading. A page's title is a heading too. */
export type HelpSection = {
  href: string
  heading: string
  pageTitle: string
  text: string
  hasSteps: boolean
}

type Part = { id: string; heading: string; level: number; nodes: RootContent[] }

/** `page` is the page's name, as in its address. Leaves out a heading without text of its own, such as “Rules”. */
export function sectionsOf(page: string, { title, tree }: HelpPage): HelpSection[] {
  return splitAtHeadings(tree, title.text)
    .map(({ id, heading, nodes }) => ({
      href: paths.help(page, id),
      heading,
      pageTitle: title.text,
      text: nodes.map(plainTextOf).join(' ').replace(/\s+/g, ' ').trim(),
      hasSteps: nodes.some((node) => node.type === 'element' && node.tagName === 'ol'),
    }))
    .filter(({ text }) => text)
}

/** The first part is what stands before any heading. */
export function splitAtHeadings(tree: Root, title: string): Part[] {
  const parts: Part[] = [{ id: '', heading: title, level: 1, nodes: [] }]

  for (const node of tree.children) {
    const isHeading = node.type === 'element' && /^h[2-6]$/.test(node.tagName)
    if (isHeading)
      parts.push({ id: String(node.properties.id), heading: textOf(node), level: Number(node.tagName[1]), nodes: [] })
    else parts.at(-1)?.nodes.push(node)
  }

  return parts
}

/** The cells of a table would otherwise run together. */
function plainTextOf(node: RootContent): string {
  if (node.type !== 'element') return textOf(node)

  const text = node.children.map(plainTextOf).join('')
  return node.tagName === 'td' || node.tagName === 'th' ? `${text} ·` : text
}
