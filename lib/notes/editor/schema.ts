import { z } from 'zod'
import { id, optional, prose, revisionNumber } from '#lib/text'

/** Identifies the text in an editor. A page has no id before its first save. `other` texts have no versions or id. */
export const textRef = z.object({ textKind: z.enum(['notes', 'page', 'other']), textId: optional(id) })
export type TextRef = z.output<typeof textRef>

export const markdownBody = z.object({ markdown: prose('The text', 40_000) })

export const linkNameBody = z.object({ typed: prose('The name', 140, 'one') })

export const autosaveIds = z.object({ formId: id, resumedId: optional(id) })

export const autosaveBody = z.object({ ...markdownBody.shape, ...autosaveIds.shape, revision: revisionNumber })
export type AutosaveInput = z.output<typeof autosaveBody>
