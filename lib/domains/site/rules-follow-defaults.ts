import { stricterPrivacyOf } from './rules-inherited-privacy.ts'
import { type BoardDefaults, mapBoardSettings } from './schema-board-defaults.ts'

export type DefaultsChange = { before: BoardDefaults; after: BoardDefaults }

const isSame = (one: unknown, other: unknown) => String(one) === String(other)

export function differ(one: BoardDefaults, other: BoardDefaults): boolean {
  return Object.values(mapBoardSettings((_, name) => isSame(one[name], other[name]))).includes(false)
}

export function isLessPrivateAfter({ before, after }: DefaultsChange): boolean {
  return differ(after, { ...after, ...stricterPrivacyOf(before, after) })
}

/** A board takes each new default where it still has the old one, but never gets less private. Null if nothing changes. */
export function settingsAfterNewDefaults(own: BoardDefaults, { before, after }: DefaultsChange): BoardDefaults | null {
  const followed = mapBoardSettings((_, name) => (isSame(own[name], before[name]) ? after : own)[name]) as BoardDefaults
  const settings = { ...followed, ...stricterPrivacyOf(own, followed) }

  return differ(settings, own) ? settings : null
}
