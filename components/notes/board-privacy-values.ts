import type { FormValues } from '#components/organize/form-state.ts'
import type { Privacy } from '#lib/board/model/state'

/**
 * Returns only the privacy settings that were changed in the form, since a moderator may have changed the others
 * meanwhile. Saving a draft never changes `notesHidden`, because its checkbox starts out checked.
 */
export function changedPrivacySettings(values: FormValues, isPublic: boolean): Partial<Privacy> {
  const names = isPublic ? (['notesHidden', 'chathamHouse'] as const) : (['chathamHouse'] as const)
  const changed = names.filter((name) => values[`${name}Was`] === String(values[name] !== 'on'))
  return Object.fromEntries(changed.map((name) => [name, values[name] === 'on']))
}
