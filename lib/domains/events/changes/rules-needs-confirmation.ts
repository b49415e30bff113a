import type { Confirmation } from './view.ts'

// Apart from view.ts, whose imports include Zod, because the browser loads this file.

/** Whether a change has side effects or recipients. If not, it is saved without a confirmation step. */
export function needsConfirmation({ effects, readers, invited, place }: Confirmation): boolean {
  return effects.length > 0 || readers !== null || invited !== null || place !== null
}
