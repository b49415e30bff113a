import { z } from 'zod'
import { asWebUrl } from '#lib/markdown/urls'
import { hasVisibleText, label, optional, prose, tagList, webAddress } from '#lib/text/schemas'
import { t, tField, tLater } from '#lib/translation/t'
import { maxOtherNames, type ResourceFieldName } from './rules-fields.ts'
import { type ResourceKind, resourceKindOrder } from './view.ts'
import { entryKindOrder } from './view-library-page.ts'

// Two digits are more likely a shortened year.
const years = { least: 100, most: 2100 }
const yearField = tField('The year')
const yearRangeMessage = () => t('{field} can be {least} to {most}.', { field: yearField(), ...years })

const linesOf = (text: string) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)

/** Adds a missing `https://`, and drops tracking parameters. */
const normalizeUrlInput = (value: unknown) =>
  (typeof value === 'string' && value.length < 10_000 && asWebUrl(value.trim())) || value

/** Parses a library page's sources, one per line: a label, followed by a URL if the source has one. */
const sourceLines = prose(tField('The sources'), 4000)
  .transform((text) =>
    linesOf(text).map((line) => {
      const [, words = '', last = ''] = /^(.*\s)?(\S+)$/.exec(line) ?? []
      const url = webAddress.safeParse(normalizeUrlInput(last))
      if (!url.success) return { label: line, url: null }
      return {
        label: words.replace(/[:|-]\s*$/, '').trim() || new URL(url.data).hostname,
        url: url.data,
      }
    }),
  )
  .refine((sources) => sources.every((source) => [...source.label].length <= 200), {
    error: tLater('A source can have up to 200 characters, plus its link.'),
  })

/** Parses a library page's discussion questions, one per line. Each must be short enough for a topic's title. */
const ideaLines = prose(tField('The questions'), 4000)
  .transform(linesOf)
  .refine((lines) => lines.length <= 20, { error: tLater('You can list up to 20 questions.') })
  .refine((lines) => lines.every((line) => [...line].length <= 140), {
    error: tLater('A question can have up to 140 characters.'),
  })

const isDay = (text: string) => {
  const at = new Date(`${text}T00:00:00Z`)
  return !Number.isNaN(at.getTime()) && at.toISOString().startsWith(text)
}

const startHere = z.union([z.boolean(), z.stringbool()], { error: tLater('Check the box or leave it blank.') })

/** The form that creates or edits an entry (a library page). If `startHere` is omitted, an edit keeps the saved mark. */
export const entryBody = z.object({
  kind: z.enum(entryKindOrder, { error: tLater('Choose a type.') }),
  title: label(tField('The title'), 120),
  description: prose(tField('The description'), 300, 'one').refine(hasVisibleText, {
    error: tLater('Describe it in a sentence.'),
  }),
  author: optional(label(tField('The author'), 80)),
  day: z
    .string({ error: tLater('The date is missing.') })
    .regex(/^[12]\d{3}-\d\d-\d\d$/, { error: tLater('Enter the date as 2026-11-21.') })
    .refine(isDay, { error: tLater('That date doesn’t exist.') }),
  markdown: prose(tField('The text'), 40_000),
  sources: sourceLines.default([]),
  ideas: ideaLines.default([]),
  tags: tagList.default([]),
  startHere: startHere.exactOptional(),
})
export type EntryInput = z.output<typeof entryBody>

export const entryIntent = z.enum(['draft', 'save', 'publish', 'withdraw']).catch('draft')

export const otherNames = z
  .array(label(tField('A name'), 200))
  .max(maxOtherNames, { error: tLater('You can add up to {max} other names.', { max: maxOtherNames }) })
  .transform((names) => [...new Set(names)])
  .describe('Other names that people use for the resource. A name can be as long as a title.')

/** The form that creates or edits a resource. If `otherNames` or `startHere` is omitted, an edit keeps it. */
export const resourceBody = z.object({
  title: label(tField('The title'), 200),
  otherNames: prose(tField('The other names'), 4000).transform(linesOf).pipe(otherNames).exactOptional(),
  url: optional(z.preprocess(normalizeUrlInput, webAddress)),
  kind: z.enum(resourceKindOrder as [ResourceKind], { error: tLater('Choose a type.') }),
  author: optional(label(tField('The author'), 120)),
  year: optional(
    z.coerce
      .number({ error: tLater('Enter the year as a number.') })
      .int({ error: tLater('Enter the year as a number.') })
      .min(years.least, { error: yearRangeMessage })
      .max(years.most, { error: yearRangeMessage }),
  ),
  line: prose(tField('The sentence'), 300, 'one').default(''),
  tags: tagList.default([]),
  startHere: startHere.exactOptional(),
} satisfies Record<ResourceFieldName, z.ZodType>)
export type ResourceInput = z.output<typeof resourceBody>

/** A URL to suggest for the library, or to dismiss. It has the same length limit as a note on a board. */
export const urlBody = z.object({
  url: z.preprocess(
    normalizeUrlInput,
    webAddress.max(500, { error: tLater('That’s too long. The limit is {max} characters.', { max: 500 }) }),
  ),
})

export const suggestionBody = resourceBody.omit({ otherNames: true, startHere: true }).extend(urlBody.shape)
export type SuggestionInput = z.output<typeof suggestionBody>

/** A decision on the imported suggestions of one folder, or without `folder`, of all. */
export const folderDecision = z.object({
  folder: z
    .string()
    .max(200)
    .regex(/^[^\0]*$/)
    .optional(),
  count: z.coerce.number().int().min(1).max(10_000_000),
  decision: z.enum(['approve', 'dismiss']),
})
export type FolderDecision = z.output<typeof folderDecision>
