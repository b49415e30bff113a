import type { FormValues } from '#components/ui/form/form-state.ts'
import type { Privacy } from '#domains/board/model/state'

/** The privacy settings that were changed in the form. The others are left out, since a moderator may have changed them meanwhile. */
export function changedPrivacySettings(values: FormValues): Partial<Privacy> {
  const names = ['notesHidden', 'chathamHouse'] as const
  const changed = names.filter((name) => values[`${name}Was`] === String(values[name] !== 'on'))
  return Object.fromEntries(changed.map((name) => [name, values[name] === 'on']))
}
