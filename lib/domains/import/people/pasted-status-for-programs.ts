import type { WrittenPerson } from './pasted-person.ts'
import { labelOf } from './rules-pasted-lines.ts'

type InLine = { hasName: boolean; hasOneAddress: boolean; isLast: boolean }

/**
 * The parts of a line in which “maybe” or “waitlist” counts for the API and the command. Reading a status
 * elsewhere, as the form does, would change whom an existing program imports.
 */
export function textsThatCountForPrograms(
  { before, address, after }: WrittenPerson,
  { hasName, hasOneAddress, isLast }: InLine,
): string[] {
  if (hasOneAddress) {
    const [, inBrackets = ''] = /\(([^()]*)\)/.exec(before) ?? []
    return [hasName ? labelOf(before) : before, inBrackets, after]
  }

  // In a list, only brackets count: after a bare address, or after the last `Name <address>`.
  const mayHaveStatus = (isLast && address.startsWith('<')) || (!hasName && !before.includes('@'))
  return mayHaveStatus && after.trimStart().startsWith('(') ? [after] : []
}
