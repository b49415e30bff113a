import type { Element, ElementContent, Root, RootContent } from 'hast'
import { toHtml } from 'hast-util-to-html'
import { h } from 'hastscript'
import { siteLanguage } from '#lib/language'
import { withDirections } from '#lib/markdown/direction'
import { withTranslatedFootnotes } from '#lib/markdown/footnotes'
import { pictureIdOf } from '#lib/markdown/links'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { picturePathOf } from './schema.ts'
import { staticNotesTreeOf } from './view-notes.ts'
import {
  type Item,
  nonEmptySections,
  type Picture,
  pathToRoot,
  type Section,
  type StaticPage,
} from './view-static-pages.ts'

// Pages are built as syntax trees and then serialized, so user text is always escaped (rule 11 in
// docs/architecture.md).

/** The header and footer data of all pages. `logo` is a file name. */
export type PageLayout = { name: string; logo: string | null; smallPrint: readonly StaticPage[] }

/**
 * What a page needs to build its links. `up` is the relative path to the export's top folder. `files` maps the path of
 * each internal link to its exported file.
 */
type Context = { up: string; files: ReadonlyMap<string, string> }

const contentSecurityPolicy = "default-src 'none'; img-src 'self' file:; style-src 'self' file:"

/** The path of an internal link; null for links to other sites or within the page. */
export function internalPathOf(link: Element): string | null {
  const href = String(link.properties.href ?? '')
  if (/^(?:[a-z]+:|#)/.test(href)) return null
  // A relative link is the slug of another library page.
  return (href.startsWith('/') ? href : `/resources/${href.replace(/^\.\//, '')}`).replace(/[?#].*/, '')
}

export function picturesOf(node: Root | RootContent): Picture[] {
  if (node.type === 'element' && node.tagName === 'img')
    return [{ id: pictureIdOf(String(node.properties.src)), alt: String(node.properties.alt ?? '') }]
  return 'children' in node ? node.children.flatMap(picturesOf) : []
}

/** Renders a page as static HTML that needs no server and no script. */
export function renderPageHtml(staticPage: StaticPage, layout: PageLayout, files: Context['files']): string {
  const { title, lead, facts = [], cover } = staticPage
  const up = pathToRoot(staticPage)
  const link = (file: string, ...words: (string | Element | null)[]) => h('a', { href: up + file }, words)
  const known = facts.filter(([, value]) => value)
  const head = h('head', [
    h('meta', { charset: 'utf-8' }),
    h('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
    h('meta', { httpEquiv: 'content-security-policy', content: contentSecurityPolicy }),
    h('title', title === layout.name ? title : `${title} · ${layout.name}`),
    h('link', { rel: 'stylesheet', href: `${up}style.css` }),
  ])
  const body = h('body', [
    h('header', [
      link('index.html', layout.logo ? h('img', { src: up + layout.logo, alt: '' }) : null, layout.name),
      h('nav', [link('events.html', t('Events')), link('library.html', t('Library'))]),
    ]),
    h(
      'main',
      [
        cover ? renderPicture(cover, up) : null,
        h('h1', { dir: directionOf(title) }, title),
        lead ? h('p.lead', { dir: directionOf(lead) }, lead) : null,
        known.length > 0
          ? h(
              'dl',
              known.flatMap(([name, value]) => [h('dt', name), h('dd', value)]),
            )
          : null,
        nonEmptySections(staticPage).map((section) =>
          h('section', [section.heading ? h('h2', section.heading) : null, ...renderSection(section, { up, files })]),
        ),
      ].flat(),
    ),
    h('footer', [
      link(`${staticPage.path}.md`, t('This page as Markdown')),
      link('calendar.ics', t('Calendar')),
      ...layout.smallPrint.map((other) => link(`${other.path}.html`, other.title)),
    ]),
  ])
  return `<!doctype html>\n${toHtml(h('html', { lang: siteLanguage() }, [head, body]))}\n`
}

function renderSection(section: Section, context: Context): ElementContent[] {
  if ('items' in section)
    return [
      h(
        'ul.items',
        section.items.map((item) => renderListItem(item, context.up)),
      ),
    ]
  if ('pictures' in section)
    return [
      h(
        '.scrolls.photos',
        { tabIndex: 0 },
        section.pictures.map((picture) => renderPicture(picture, context.up)),
      ),
    ]

  const arranged = section.source?.startsWith('notes:') ? staticNotesTreeOf(section.text.tree) : section.text.tree
  const tree = withDirections(withTranslatedFootnotes(arranged))
  const shift = (section.heading ? 3 : 2) - topHeadingLevelOf(tree)
  return tree.children.flatMap((node) => adaptNodeForStaticSite(node, shift, context))
}

function renderPicture({ id, alt }: Picture, up: string): Element {
  return h('img', { src: up + picturePathOf(id), alt, loading: 'lazy' })
}

function renderListItem({ id, title, url, path, facts, line, picture, points }: Item, up: string): Element {
  const href = path ? `${up}${path}.html` : url
  return h('li', { id, dir: 'auto' }, [
    picture ? h('span', { className: 'thumbnail' }, [renderPicture(picture, up)]) : null,
    href ? h('a', { href }, title) : title,
    facts ? h('small', facts) : null,
    line ? h('p', line) : null,
    points
      ? h(
          'ul',
          points.map((point) => h('li', { dir: 'auto' }, point)),
        )
      : null,
  ])
}

const headingLevelOf = (node: RootContent) =>
  node.type === 'element' && /^h[1-6]$/.test(node.tagName) ? Number(node.tagName[1]) : null
const topHeadingLevelOf = ({ children }: Root) => Math.min(6, ...children.flatMap((node) => headingLevelOf(node) ?? []))

/** Adapts a node for the static site: demotes its headings, and points its links and pictures at exported files. */
function adaptNodeForStaticSite(node: RootContent, shift: number, context: Context): ElementContent[] {
  if (node.type !== 'element') return node.type === 'text' ? [node] : []
  const children = node.children.flatMap((child) => adaptNodeForStaticSite(child, shift, context))
  const level = headingLevelOf(node)
  if (level !== null) return [{ ...node, tagName: `h${Math.max(2, Math.min(6, level + shift))}`, children }]
  if (node.tagName === 'img') return picturesOf(node).map((picture) => renderPicture(picture, context.up))
  if (/^(?:pre|table)$/.test(node.tagName)) return [h('.scrolls', { tabIndex: 0 }, { ...node, children })]
  const place = node.tagName === 'a' ? internalPathOf(node) : null
  if (place === null) return [{ ...node, children }]
  const file = context.files.get(place)
  // Boards, forms and drafts have no exported file, so keep only the link's text.
  return file ? [h('a', { href: context.up + file }, children)] : children
}
