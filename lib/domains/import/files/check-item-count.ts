import { formatItemCount, limits } from '#domains/import/view'
import { t } from '#lib/translation/t'
import { UnreadableError } from './unreadable-file-errors.ts'

/** Throws if `file` has more items of a kind than one import may have. */
export function checkItemCount(count: number, kind: keyof typeof limits.items, file: string): void {
  if (count > limits.items[kind]) throw tooManyError(formatItemCount(limits.items[kind], kind), file)
}

/** `limit` is a number with its noun. */
export function tooManyError(limit: string, file: string): UnreadableError {
  const message = t('This has more than {limit}. Split it, and import each part.', { limit })
  return new UnreadableError(file, message, 'import-too-large')
}
