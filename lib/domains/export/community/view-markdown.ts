import { stringify } from 'yaml'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { escapeMarkdown } from '#lib/markdown/escape'
import { pictureMarkdown } from '#lib/markdown/links'
import { picturePathOf } from './schema.ts'
import {
  type Item,
  nonEmptySections,
  type Picture,
  pathToRoot,
  type Section,
  type StaticPage,
} from './view-static-pages.ts'

const escapeLinkText = (text: string) => text.replace(/\s+/g, ' ').replace(/[\\[\]*_`<&~]/g, '\\$&')

/** Renders a page as Markdown with front matter. Texts stay as typed, but pictures point at the exported files. */
export function markdownOf(staticPage: StaticPage): string {
  const { title, lead = '', facts = [], data, cover } = staticPage
  const up = pathToRoot(staticPage)
  const blocks = [
    `---\n${stringify({ title, ...data }, { lineWidth: 0 })}---`,
    `# ${escapeMarkdown(title)}`,
    escapeMarkdown(lead),
    cover ? renderPictureMarkdown(cover, up) : '',
    facts.flatMap(([name, value]) => (value ? `- **${name}:** ${escapeMarkdown(value)}` : [])).join('\n'),
    ...nonEmptySections(staticPage).flatMap((section) => [
      section.heading ? `## ${section.heading}` : '',
      sectionMarkdown(section, up),
    ]),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

function sectionMarkdown(section: Section, up: string): string {
  if ('items' in section) return section.items.map((item) => renderListItemMarkdown(item, up)).join('\n')
  if ('pictures' in section) return section.pictures.map((picture) => renderPictureMarkdown(picture, up)).join('\n\n')
  return withoutHiddenComments(section.text)
    .replace(/(?<=\]\(|\]: )\/pictures\/([\da-f-]{36})/g, (_, id: string) => up + picturePathOf(id))
    .trim()
}

function renderPictureMarkdown({ id, alt }: Picture, up: string): string {
  return pictureMarkdown({ url: up + picturePathOf(id), alt })
}

function renderListItemMarkdown({ title, url, path, facts, line, picture, points = [] }: Item, up: string): string {
  const target = path ? `${up}${path}.md` : url?.replace(/[()<>\\]/g, '\\$&')
  const name = target ? `[${escapeLinkText(title)}](${target})` : escapeMarkdown(title)
  const image = picture ? `${renderPictureMarkdown(picture, up)} ` : ''
  const below = points.map((point) => `\n  - ${escapeMarkdown(point)}`).join('')
  return `- ${image}${name}${facts ? ` (${escapeMarkdown(facts)})` : ''}${line ? `: ${escapeMarkdown(line)}` : ''}${below}`
}
