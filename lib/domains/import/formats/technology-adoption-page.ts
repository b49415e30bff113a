import { popFrontMatterField } from '#domains/import/markdown/front-matter'
import { linesIn, type ResourceCandidate, resourceOfLine } from '#domains/import/markdown/link-lines-to-resources'
import { resourceKindOfHeading } from '#domains/import/markdown/link-to-resource'
import { baseNameOf, type Document } from '#domains/import/markdown/parse-into-sections'
import type { Item, PlannedResource } from '#domains/import/planned-item-types'
import type { ResourceKind } from '#domains/resources/library/view'
import { type CurveStage, stageOrder } from '#domains/resources/tags/view'
import { escapeMarkdown } from '#lib/markdown/escape'
import { textNode, textOf } from '#lib/markdown/syntax-tree-helpers'
import { leadingSentences } from '#lib/text/leading-sentences'
import { t } from '#lib/translation/t'
import { plannedPageOf, withoutLeadingDescription } from './library-page.ts'

const curve = /^(?:(?:position|place) on the )?adoption curve\b:? ?(.*)/i

/** True if the text gives a technology's stage on the adoption curve, or lists presentations about it. */
export function isTechnologyPage({ body }: Document): boolean {
  return /^[#* ]{0,9}(?:(?:position|place) on the adoption curve|presentations about )/im.test(body)
}

/** `title` is the interview's own, even if its resource is renamed. `text` has its paragraphs, in Markdown. */
type Interview = { resource: PlannedResource; title: string; text: string[] }

type PageParts = {
  definition: string[]
  /** The address that the definition is from. */
  source: string | null
  stage: CurveStage | null
  resources: PlannedResource[]
  interviews: Interview[]
}

/** Returns a library page, a tag with its definition, and resources for the page's talks and interviews. */
export function readTechnologyPage(document: Document): Item[] {
  const { file } = document.reading
  const lines = document.blocks.flatMap((block) =>
    linesIn(block.type === 'heading' ? { ...block, type: 'paragraph', children: [textNode(textOf(block))] } : block),
  )
  const named = popFrontMatterField(document.data, 'title')?.text
  const title = named ?? (lines.shift()?.text || baseNameOf(file))

  const { definition, source, stage, resources, interviews } = readPageParts(lines, title, document)
  const printed = interviews.filter(({ text }) => text.length > 0)
  renameInterviewsWithTakenTitles(printed, resources)

  const lead = leadingSentences(definition[0] ?? '')
  const paragraphs = [...definition.map(escapeMarkdown), ...printed.flatMap(paragraphsOfInterview)]
  const markdown = withoutLeadingDescription(paragraphs.join('\n\n'), lead)
  const sources = [
    ...(source ? [{ label: URL.parse(source)?.hostname ?? source, url: source }] : []),
    ...printed.map(({ title: words, resource }) => ({
      label: t('the interview “{title}”', { title: words }),
      url: resource.url ?? null,
    })),
  ]

  return [
    { ...plannedPageOf(file, 'topic', title, markdown), description: lead, sources, tags: [title] },
    {
      kind: 'tag',
      key: `tag:${title.toLowerCase()}`,
      file,
      line: null,
      title,
      definition: escapeMarkdown(lead),
      source,
      stage,
    },
    ...resources,
  ]
}

/** The page begins with the definition. A line such as "Interviews" or "Adoption curve" begins another part. */
function readPageParts(lines: readonly ResourceCandidate[], title: string, document: Document): PageParts {
  const parts: PageParts = { definition: [], source: null, stage: null, resources: [], interviews: [] }
  let part: ResourceKind | 'definition' | 'curve' = 'definition'

  for (const line of lines) {
    const kind = resourceKindOfHeading(line.text.replace(/ (?:about|on) .*/i, ''))
    const place = curve.exec(line.text)?.[1]

    if (kind) part = kind
    else if (place !== undefined || part === 'curve') {
      part = 'curve'
      parts.stage ??= readStage(place ?? line.text, line.line, document)
    } else if (part === 'definition') addToDefinition(line, parts)
    else if (part === 'interview' && isSentence(line) && parts.interviews.length > 0)
      parts.interviews.at(-1)?.text.push(questionOrAnswerOf(line))
    else addResource(resourceOfLine(line, document, { tags: [title], type: part }), part, parts)
  }

  return parts
}

const firstUrlOf = ({ runs }: ResourceCandidate) => runs.find((run) => run.url)?.url

const textWithUrlsOf = ({ runs }: ResourceCandidate) =>
  runs
    .map((run) => (run.url && run.url !== run.text ? `${run.text} (${run.url})` : run.text))
    .join('')
    .trim()

const isSentence = (line: ResourceCandidate) => !firstUrlOf(line) && /[.?]$/.test(textWithUrlsOf(line))

function readStage(text: string, line: number, { reading }: Document): CurveStage | null {
  const stage = stageOrder.find((one) => text.toLowerCase().replace(' ', '-').startsWith(one.replace(/s$/, '')))
  if (text && !stage)
    reading.warn(line, t('“{text}” isn’t a place on the adoption curve, so we left it out.', { text }))

  return stage ?? null
}

function addToDefinition(line: ResourceCandidate, parts: PageParts): void {
  const url = firstUrlOf(line)
  if (url && /^source\b/i.test(line.text)) parts.source = url
  else parts.definition.push(textWithUrlsOf(line))
}

function addResource(resource: PlannedResource, part: ResourceKind, parts: PageParts): void {
  parts.resources.push(resource)
  if (part === 'interview') parts.interviews.push({ resource, title: resource.title, text: [] })
}

function questionOrAnswerOf(line: ResourceCandidate): string {
  const markdown = escapeMarkdown(textWithUrlsOf(line))
  const isQuestion = line.text.endsWith('?') && line.text.length < 200
  return isQuestion ? `**${markdown}**` : markdown
}

/** If an interview and a talk share a title, adds "(interview)", so that `[[links]]` can tell them apart. */
function renameInterviewsWithTakenTitles(interviews: readonly Interview[], resources: readonly PlannedResource[]) {
  const taken = new Set(resources.filter(({ type }) => type !== 'interview').map((resource) => resource.title))
  for (const { resource } of interviews)
    if (taken.has(resource.title)) resource.title = t('{title} (interview)', { title: resource.title })
}

function paragraphsOfInterview({ resource, title, text }: Interview): string[] {
  const heading = `## ${t('Interview: {title}', { title: escapeMarkdown(title) })}`
  const link = /[[\]|#]/.test(resource.title) ? [] : [`[[${resource.title}]]`]
  return [heading, ...text, ...link]
}
