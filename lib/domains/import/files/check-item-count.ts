import { formatItemCount, limits } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { UnreadableError } from './unreadable-file-errors.ts'

/** Throws if `file` has more items of a kind than one import may have. */
export function checkItemCount(count: number, kind: keyof typeof limits.items, file: string): void {
  if (count <= limits.items[kind]) return

  const limit = formatItemCount(limits.items[kind], kind)
  const message = t('This has more than {limit}. Split it, and import each part.', { limit })
  throw new UnreadableError(file, message, 'import-too-large')
}
