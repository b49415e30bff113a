import type { Root } from 'hast'
import type { Root as Source } from 'mdast'
import rehypeSanitize, { defaultSchema, type Options as Schema } from 'rehype-sanitize'
import remarkCjkFriendly from 'remark-cjk-friendly/parseOnly'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import remarkRehype from 'remark-rehype'
import { type PluggableList, type Processor, unified } from 'unified'
import { visit } from 'unist-util-visit'
import { perLanguage } from '#lib/language'
import { fail, ok, type Result } from '#lib/result'
import { formatNumber } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { preserveTypedText, type TextKind } from './as-typed.ts'
import { footnoteLabelId } from './footnotes.ts'
import { exceededCountMessageOf, hasTooManyNodes, isTooLong, isTooSlowToParse, maxLength } from './limits.ts'
import { linkSchemes, storedPictureUrl } from './links.ts'
import { remarkFormulas } from './remark-formulas.ts'
import { urlEndMark, withUrlEndsMarked } from './urls.ts'
import { linkify } from './wiki.ts'

/** Markdown source and its sanitized tree, which pages render as React elements. */
export type Rendered = { markdown: string; tree: Root }

/** The sanitizer must not prefix ids (`clobber`): they already have our prefix, and footnote links point to them. */
const sanitizeSchema: Schema = {
  ...defaultSchema,
  clobber: [],
  tagNames: (defaultSchema.tagNames ?? []).filter((name) => name !== 'input'),
  attributes: { ...defaultSchema.attributes, img: [['src', storedPictureUrl]] },
  protocols: { ...defaultSchema.protocols, href: linkSchemes },
}

/** The converter's own list of allowed schemes lacks `tel` and `sms`. `sanitizeSchema` decides instead. */
export const leaveSchemesToSanitizer = { allowDangerousProtocol: true }

/** Adds the `user-content-` prefix to the id of the footnotes' heading, and to the ARIA references to that id. */
function prefixFootnoteLabel(tree: Root): void {
  visit(tree, 'element', ({ properties }) => {
    if (properties.id === 'footnote-label') properties.id = footnoteLabelId
    if (String(properties.ariaDescribedBy) === 'footnote-label') properties.ariaDescribedBy = [footnoteLabelId]
  })
}

export const sanitizePlugins: PluggableList = [[rehypeSanitize, sanitizeSchema], () => prefixFootnoteLabel]

// Disabled: HTML, so that `List<String>` stays text; single-tilde strikethrough, so that `3~5 or 7~9` stays text; and
// email autolinks, which take quadratic time after an open bracket (remark-gfm adds them later anyway).
const parser = unified()
  .data('micromarkExtensions', [{ disable: { null: ['htmlFlow', 'htmlText', 'emailAutolink'] } }])
  .use(remarkParse)
  .use(remarkGfm, { singleTilde: false })
  .use(remarkCjkFriendly)
  .use(remarkFormulas)
  .freeze()

const processor = perLanguage(() =>
  unified().use(remarkRehype, leaveSchemesToSanitizer).use(sanitizePlugins).use(linkify, { strict: true }).freeze(),
)

/** A Mac types a no-break space while Option is down, which some keyboards need for #. The text keeps its length. */
const withPlainSpacesAfterHashes = (markdown: string) =>
  markdown.replace(/^ {0,3}#{1,6}[ \u00a0\u202f]+/gm, (marks) => marks.replace(/\s/g, ' '))

/** Parses and sanitizes a text when it is saved, within size limits. HTML stays text; outside pictures become links. */
export function renderMarkdown(markdown: string, kind: TextKind = 'text'): Result<Rendered> {
  return renderWithProcessor(processor(), markdown, kind)
}

/** Parses a stored text into a syntax tree with positions. Skips the limits, which were checked when it was saved. */
export function parseStoredMarkdown(markdown: string): Source {
  return parser.parse(withPlainSpacesAfterHashes(markdown))
}

/** Renders the result of `parseStoredMarkdown`, which it leaves as it is. Elements keep their source positions. */
export function renderWithPositions(source: Source, markdown: string): Root {
  const copy = structuredClone(source)
  preserveTypedText(copy, markdown, 'text')
  return processor().runSync(copy)
}

/** Like `renderMarkdown`, but with a custom processor. The same limits apply before and after processing. */
export function renderWithProcessor(
  processor: Processor<undefined, Source, Root, undefined, undefined>,
  markdown: string,
  kind: TextKind,
): Result<Rendered> {
  const text = withPlainSpacesAfterHashes(markdown.replace(/^\uFEFF+/, '').replace(/\r\n?/g, '\n'))
  if (isTooLong(text))
    return fail(
      'invalid',
      'text-too-long',
      t('That’s longer than {max} characters. Shorten it and try again.', { max: formatNumber(maxLength) }),
    )
  if (isTooSlowToParse(text)) return tooComplexFailure(text)
  const marked = withUrlEndsMarked(text)
  const source = parser.parse(marked)
  if (hasTooManyNodes(source)) return tooComplexFailure(text)
  preserveTypedText(source, marked, kind)
  // Check the size again, because `preserveTypedText` has widened tables and replaced references with URLs.
  if (hasTooManyNodes(source)) return tooComplexFailure(text)
  const tree = processor.runSync(source)
  return hasTooManyNodes(tree)
    ? tooComplexFailure(text)
    : ok({ markdown: text, tree: withoutPositionsAndUrlMarks(tree) })
}

const tooComplexFailure = (text: string) =>
  fail(
    'invalid',
    'text-too-nested',
    exceededCountMessageOf(text) ??
      t('That has too many nested brackets, quotes, lists, or emphasis. Simplify it and try again.'),
  )

/** Removes source positions, which pages do not need and which triple the size, and the marks after URLs. */
function withoutPositionsAndUrlMarks(tree: Root): Root {
  return JSON.parse(
    JSON.stringify(tree, (key, value) => (key === 'position' ? undefined : value)).replaceAll(urlEndMark, ''),
  ) as Root
}

/** Like `renderMarkdown`, for built-in texts such as seeds. Throws if the text is rejected, which would be a bug. */
export function renderMarkdownOrThrow(markdown: string, kind: TextKind = 'text'): Rendered {
  const rendered = renderMarkdown(markdown, kind)
  if (!rendered.ok) throw new Error(rendered.failure.message)
  return rendered.value
}
