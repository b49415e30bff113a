import { type Conflict, mergeConcurrentEdit } from '#components/organize/edit-conflict.ts'
import type { FormValues } from '#components/organize/form-state.ts'
import { curveStages, parseAdoptionStage, type TagView } from '#lib/resources/view-tags'

export function tagFormValuesOf({ key, definition, source, stage, revision }: TagView): FormValues {
  return { tag: key, definition, source: source ?? '', stage: stage ?? '', revision: String(revision) }
}

export function mergeTagEdit(typed: FormValues, saved: FormValues): Conflict {
  return mergeConcurrentEdit(
    { definition: 'definition', source: 'source', stage: 'place' },
    typed,
    saved,
    (name, value) => {
      if (name !== 'stage') return null
      const stage = parseAdoptionStage(value)
      return stage ? `“${curveStages()[stage].name}”` : 'unknown'
    },
  )
}
