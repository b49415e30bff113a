import type { FormValues } from '#components/organize/form-state.ts'
import type { Privacy } from '#lib/board/model/state'

/**
 * The board's privacy settings that this save changes: only those that differ from the form's initial values, since a
 * moderator may have changed the others meanwhile. Saving a draft never changes `notesHidden`, because that checkbox is
 * preselected.
 */
export function changedPrivacySettings(values: FormValues, isPublic: boolean): Partial<Privacy> {
  const names = isPublic ? (['notesHidden', 'chathamHouse'] as const) : (['chathamHouse'] as const)
  const changed = names.filter((name) => values[`${name}Was`] === String(values[name] !== 'on'))
  return Object.fromEntries(changed.map((name) => [name, values[name] === 'on']))
}
