import { decodeHTMLStrict } from 'entities'
import { parseDocument } from 'yaml'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { t } from '#lib/translation/t'

/** A file's front matter by lowercase key, each with its line. A single value is stored as a list of one. */
export type FrontMatter = Map<string, Field>
type Field = { name: string; values: string[]; text: string; line: number }

const frontMatterPattern = /^(\s{0,100})(---|\+\+\+)[ \t]*\n([\s\S]{0,20000}?)^(?:\2|\.\.\.)[ \t]*$/my

/** Matches the header of Nikola and Pelican, which has no fences, and begins with the title. */
const unfencedPattern = /^(?:\.\. )?title: .*(?:\n(?:\.\. )?[\w-]{1,30}:.*){2,30}/i

/** Splits YAML or Hugo's TOML front matter from a text. Empty lines replace it, so that line numbers stay correct. */
export function splitFrontMatter(
  text: string,
  reading: Pick<ReaderContext, 'warn'>,
): { data: FrontMatter; body: string } {
  const header = unfencedPattern.exec(text)?.[0]
  const [all = header, before = '', fence, inside = header?.replace(/^\.\. /gm, '') ?? ''] =
    new RegExp(frontMatterPattern).exec(text) ?? []
  const source = fence === '+++' ? tomlToYaml(inside) : inside
  // A block that doesn't start with a `key:` is not front matter, but text between two horizontal rules.
  if (!all || !/^(?:$|["']?[\p{L}_][^:\n]{0,40}:)/u.test(source.replace(/^#.*/gm, '').trim()))
    return { data: new Map(), body: text }
  const firstLine = header ? 1 : before.split('\n').length + 1
  const lines = source.split('\n')
  const document = parseDocument(source, { schema: 'failsafe', uniqueKeys: false })
  const [error] = document.errors
  if (error && !header)
    reading.warn(
      firstLine + (error.linePos?.[0].line ?? 1) - 1,
      t('The front matter isn’t valid YAML here, so we read it line by line.'),
    )
  const pairs = (error || header ? null : entriesOf(document)) ?? lines.flatMap(parseKeyValueLine)
  const data: FrontMatter = new Map()
  for (const [name, value] of pairs) {
    const at = lines.findIndex((one) => one.startsWith(name))
    // Site generators print these values as HTML.
    const values = stringValuesIn(value, 0).map((one) => decodeHTMLStrict(one).replaceAll('\u00A0', ' '))
    if (values.length > 0)
      data.set(name.toLowerCase(), { name, values, text: values.join(', '), line: firstLine + Math.max(0, at) })
  }
  return { data, body: all.replace(/.+/g, '') + text.slice(all.length) }
}

/** Null if an alias can't be resolved, as in `title: *nix`. */
function entriesOf(document: ReturnType<typeof parseDocument>): [string, unknown][] | null {
  try {
    return Object.entries(document.toJS({ maxAliasCount: 20 }) ?? {})
  } catch {
    return null
  }
}

/** Converts flat TOML to YAML. A repeated key, such as `title` in a menu entry, doesn't replace the first one. */
function tomlToYaml(toml: string): string {
  const seen = new Set<string>()
  return toml.replace(/^\[.*/gm, '').replace(/^([\w-]+)[ \t]*=[ \t]*(.*)/gm, (_, name: string, value: string) => {
    const isFirst = !seen.has(name)
    seen.add(name)
    return isFirst ? `${name}: ${value}` : ''
  })
}

function parseKeyValueLine(line: string): [string, unknown][] {
  const [, name, value = ''] = /^([\w -]+):(.*)/.exec(line) ?? []
  return name ? [[name, value.trim().replace(/^["'[]|["'\]]$/g, '')]] : []
}

function stringValuesIn(value: unknown, depth: number): string[] {
  if (typeof value === 'string') return /^(?:null|~|)$/.test(value.trim()) ? [] : [value.trim()]
  return depth < 3 ? Object.values(value ?? {}).flatMap((inner) => stringValuesIn(inner, depth + 1)) : []
}

/** Removes and returns the value of the first of these keys that exists, so that only unused keys stay in `data`. */
export function popFrontMatterField(data: FrontMatter, ...names: string[]): Field | undefined {
  const name = names.find((one) => data.has(one)) ?? ''
  const found = data.get(name)
  data.delete(name)
  return found
}

/** Matches keys that only configure a site generator or a notes app. */
export const technicalKey =
  /^(?:layout|template|type|categor(?:y|ies)|permalink|slug|id|weight|order|toc|comments|lang(?:uage)?|cssclass(?:es)?|lastmod|updated|modified|(?:twitter|og|seo|nav|sidebar|redirect)[_:-].*)$/

/** Matches a switch of a site's theme, and a path on the old site. */
const technicalValue = /^(?:true|false|\/\S+)$/

/** The fields that no reader took, without the settings of a site generator or a notes app. */
function unusedFieldsOf(data: FrontMatter): Field[] {
  return [...data]
    .filter(([key]) => !technicalKey.test(key))
    .map(([, field]) => ({ ...field, values: field.values.filter((value) => !technicalValue.test(value)) }))
    .filter(({ values }) => values.length > 0)
}

const peopleKey = /^(?:speakers?|attendees|participants)$/i

/**
 * Lists the unused fields that are meant for readers: a meeting's people, and all of a vault's note, as Obsidian shows
 * them too. Other front matter is data for a template, and is only named in remarks.
 */
export function listOrReportUnusedFields(data: FrontMatter, { inVault, warn }: ReaderContext): string {
  const items: string[] = []

  for (const { name, values, line } of unusedFieldsOf(data))
    if (inVault || peopleKey.test(name))
      items.push(`- **${name.replaceAll('_', ' ')}:** ${values.join(', ').replace(/\s+/g, ' ')}`)
    else warn(line, t('We left out the field “{name}”. If people should read it, put it into the text.', { name }))

  return items.join('\n')
}
