import type { Refusal } from '#components/board/live/command-outbox.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import { t } from '#lib/translation/t'

const endedCodes = new Set(['not-voting', 'no-round', 'moved-on', 'no-current-topic', 'board-closed', 'event-over'])

/**
 * Says that a vote or rating didn't count. It was possible when it was pressed, which may have been offline, on an
 * earlier visit. Other commands keep the server's refusal.
 */
export function refusalOfSentCommand({ type }: BoardCommand, refusal: Refusal): Refusal {
  const { code, message: reason } = refusal
  if (type === 'rate') return { code, message: t('Your rating didn’t count. {reason}', { reason }) }
  if (type !== 'vote' && type !== 'thumb') return refusal

  if (endedCodes.has(code)) return { code, message: t('Your vote came too late, so it didn’t count.') }
  return { code, message: t('Your vote didn’t count. {reason}', { reason }) }
}
