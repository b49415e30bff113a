import { z } from 'zod'
import { addedIds, addedTexts, idList } from '#domains/notes/schema'
import { id, optional, prose, revisionNumber } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

/** Identifies the text in an editor. A page has no id before its first save. `other` texts have no versions or id. */
export const textRef = z.object({ textKind: z.enum(['notes', 'page', 'other']), textId: optional(id) })
export type TextRef = z.output<typeof textRef>

export const markdownBody = z.object({ markdown: prose(tField('The text'), 40_000) })

export const linkNameBody = z.object({ typed: prose(tField('The name'), 140, 'one') })

export const autosaveIds = z.object({ formId: id, resumedId: optional(id) })

/** `saveId` names the values that a form sends, and `sentIds` those that it sent before. Without scripts, both are missing. */
export const saveIds = z.object({
  saveId: optional(id),
  sentIds: idList.transform((ids) => ids?.slice(-100)).optional(),
})
export type SaveIds = z.output<typeof saveIds>

export const autosaveBody = z.object({
  ...markdownBody.shape,
  ...autosaveIds.shape,
  ...saveIds.shape,
  revision: revisionNumber,
  addedIds,
  addedTexts,
})
export type AutosaveInput = z.output<typeof autosaveBody>
