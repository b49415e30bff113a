import { Parser } from 'htmlparser2'
import type { PlannedResource, ReaderContext } from '#lib/import/planned-item-types'
import { yieldIfBusy } from '#lib/import/yield-to-event-loop'
import { t } from '#lib/translation/t'
import { linkFromFields, warnOfIgnoredFields } from './link-from-record.ts'
import { resourceOf } from './link-to-resource.ts'

const maxDepth = 20
const chunkSize = 64 * 1024

const containerKey = /^(?:items|links|children|entries|data|results|resources|bookmarks|roots)$/i

/** Reads the links in an OPML outline, such as a feed reader's export. A link's parent outlines become its tags. */
export async function readOpml(text: string, { file, warn }: ReaderContext): Promise<PlannedResource[]> {
  const resources: PlannedResource[] = []
  const open: { title: string; line: number; before: number }[] = []
  let [line, seen, isWhole] = [1, 0, false]
  const parser = new Parser(
    {
      onopentag(name, { text: words, title = words ?? '', htmlurl, url, xmlurl, description, category = '' }) {
        if (name !== 'outline') return
        line += text.slice(seen, parser.startIndex).split('\n').length - 1
        seen = parser.startIndex
        const address = htmlurl || url || xmlurl
        const tags = [...open.slice(0, maxDepth).map((outline) => outline.title), ...category.split(/[,/]/)]
        open.push({ title: address ? '' : title, line, before: resources.length })
        if (address)
          resources.push(
            resourceOf({ file, line, title, url: address, description, tags, type: xmlurl ? 'site' : undefined }),
          )
      },
      onclosetag(name, isImplied) {
        if (name === 'opml') isWhole = !isImplied
        const outline = name === 'outline' ? open.pop() : undefined
        if (outline?.before === resources.length)
          warn(outline.line, t('“{title}” has no web address, so we left it out.', { title: outline.title }))
      },
    },
    { xmlMode: true, lowerCaseTags: true, lowerCaseAttributeNames: true },
  )
  for (let at = 0; at < text.length; at += chunkSize) {
    parser.write(text.slice(at, at + chunkSize))
    await yieldIfBusy()
  }
  parser.end()
  if (!isWhole) warn(line, t('The file ends too early. Links after this line are missing.'))
  return resources
}

/** Reads objects with a URL, at any depth. The names or keys of a link's parent objects become its tags. */
export async function readLinkJson(json: unknown, { file, warn }: ReaderContext): Promise<PlannedResource[]> {
  const resources: PlannedResource[] = []
  const used = new Set<string>()
  const visit = async (value: unknown, groups: string[], depth: number): Promise<void> => {
    await yieldIfBusy()
    if (typeof value === 'string' && /^https?:\/\/\S+$/.test(value))
      resources.push(resourceOf({ file, line: null, title: '', url: value, tags: groups }))
    if (typeof value !== 'object' || value === null || depth > maxDepth) return
    if (Array.isArray(value)) {
      for (const item of value) await visit(item, groups, depth + 1)
      return
    }
    const fields = new Map(Object.entries(value).map(([name, inner]) => [name.toLowerCase(), inner]))
    const link = linkFromFields(fields)
    const { title, url } = link
    const parts = Object.entries(value).filter(([, inner]) => typeof inner === 'object')
    const before = resources.length
    // An object with a URL and a list of children is a collection, not a link.
    if (url && !parts.some(([name]) => containerKey.test(name))) {
      resources.push(
        resourceOf({
          ...link,
          file,
          line: null,
          folder: groups.filter(Boolean).join(' / ') || undefined,
          tags: [...groups, ...link.tags],
        }),
      )
      for (const name of fields.keys()) used.add(name)
    } else
      for (const [name, inner] of parts)
        await visit(inner, [...groups, title || (containerKey.test(name) ? '' : name)], depth + 1)
    if (title && depth > 0 && resources.length === before)
      warn(null, t('“{title}” has no web address, so we left it out.', { title }))
  }
  await visit(json, [], 0)
  warnOfIgnoredFields(used, warn)
  return resources
}
