import { minuteMs, wholeMinutesOf } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

type TopicTime = { ms: number; table?: number | null | undefined }

/** A topic's duration, such as "5 min". */
export function topicMinutesText(ms: number): string {
  const minutes = wholeMinutesOf(ms)
  return minutes < 1 ? t('< 1 min') : t('{minutes} min', { minutes })
}

/**
 * The total time spent on topics. Groups at separate tables talk in parallel, so only the longest table total counts.
 */
function elapsedMsOf(parts: readonly TopicTime[]): number {
  const msAt = (number: number) => parts.reduce((sum, { ms, table }) => ((table ?? 0) === number ? sum + ms : sum), 0)
  return msAt(0) + Math.max(0, ...parts.map(({ table }) => (table ? msAt(table) : 0)))
}

/** The total of the topics' whole minutes, so that a list adds up to it. At least one, unless there are no topics. */
export function elapsedMinutesOf(parts: readonly TopicTime[]): number {
  if (parts.length === 0) return 0

  const rounded = parts.map(({ ms, table }) => ({ ms: wholeMinutesOf(ms) * minuteMs, table }))
  return Math.max(1, wholeMinutesOf(elapsedMsOf(rounded)))
}
