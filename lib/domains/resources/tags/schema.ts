import { z } from 'zod'
import { label, optional, prose, revisionNumber, tagLimits, webAddress } from '#lib/text/schemas'
import { comma } from '#lib/text/unicode'
import { tField, tLater } from '#lib/translation/t'
import { type CurveStage, stageOrder } from './view.ts'

export const longestDefinition = 4000

const tagName = label(tField('The name'), tagLimits.length).refine((name) => name.search(comma) < 0, {
  error: tLater('A tag can’t have a comma.'),
})

/** The form for a tag. Without `name`, it keeps its name. `mergeInto` confirms a merge with the tag of that key. */
export const tagBody = z.object({
  name: tagName.optional(),
  definition: prose(tField('The definition'), longestDefinition).default(''),
  source: optional(webAddress),
  stage: optional(z.enum(stageOrder as [CurveStage], { error: tLater('Choose a place on the curve.') })),
  mergeInto: z.string().optional(),
  revision: revisionNumber,
})
export type TagInput = z.output<typeof tagBody>

export const tagDeletion = z.object({ tag: z.string().default(''), revision: revisionNumber })
