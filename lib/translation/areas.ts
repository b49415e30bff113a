import { isBoardPath, isOrganizePath } from '#lib/path-classes'

/** The parts of the site that each have their own catalog for browsers. */
export const areas = ['guest', 'board', 'organize'] as const
export type Area = (typeof areas)[number]

export function areaOfPath(path: string): Area {
  if (isOrganizePath(path)) return 'organize'
  return isBoardPath(path) ? 'board' : 'guest'
}
