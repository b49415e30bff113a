import type { LineKind, Phase, ThumbValue } from '#domains/board/model/state'
import type { LineView } from '#domains/board/view/view'
import { perLanguage, siteLanguage } from '#lib/language'
import { asWebUrl } from '#lib/markdown/urls'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { t, tIn } from '#lib/translation/t'

/** Wraps user text in Unicode isolates, so that its direction does not affect the text around it. */
export function bidiIsolate(text: string): string {
  return `\u2068${text}\u2069`
}

/** Milliseconds as "3:06" or "1:02:00", rounded up. */
export function formatMinutesSeconds(ms: number): string {
  const seconds = Math.max(0, Math.ceil(ms / 1000))
  const rest = String(seconds % 60).padStart(2, '0')
  const minutes = Math.floor(seconds / 60)
  if (minutes < 60) return `${minutes}:${rest}`
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${rest}`
}

/** Milliseconds as "3 minutes 6 seconds". */
export function spokenDurationText(ms: number): string {
  const seconds = Math.max(0, Math.ceil(ms / 1000))
  const minutes = Math.floor(seconds / 60)
  const parts = [
    minutes > 0 && t('{count, plural, one {# minute} other {# minutes}}', { count: minutes }),
    seconds % 60 > 0 && t('{count, plural, one {# second} other {# seconds}}', { count: seconds % 60 }),
  ]
  return parts.filter(Boolean).join(' ') || tIn('duration', 'no time')
}

/** Formats a duration: "5 minutes" for whole minutes, otherwise like "4:30". */
export function durationText(seconds: number): string {
  return seconds % 60 === 0
    ? t('{count, plural, one {# minute} other {# minutes}}', { count: seconds / 60 })
    : formatMinutesSeconds(seconds * 1000)
}

export const phaseNames = perLanguage(
  (): Record<Phase, string> => ({
    collecting: t('Collecting'),
    voting: t('Voting'),
    discussing: t('Discussing'),
    closed: t('Closed'),
  }),
)

export const thumbChoices = perLanguage(
  (): readonly { value: ThumbValue; sign: string; word: string; accessibleLabel: string }[] => [
    { value: 'up', sign: '▲', word: t('More time'), accessibleLabel: t('Thumb up: more time') },
    { value: 'sideways', sign: '▬', word: t('Either'), accessibleLabel: t('Thumb sideways: either is fine') },
    { value: 'down', sign: '▼', word: t('Move on'), accessibleLabel: t('Thumb down: move on') },
  ],
)

export const noteKindLabels = perLanguage(
  (): Record<LineKind, string> => ({
    note: t('Note'),
    takeaway: t('Takeaway'),
    decision: t('Decision'),
    action: t('Action'),
    link: t('Link'),
  }),
)

/** The owner and due date of an action, such as "Ana, due December 1". Empty if it has neither. */
export function ownerAndDueText(owner: string | undefined, due: string | undefined): string {
  return [owner && bidiIsolate(owner), due && t('due {date}', { date: formatLocalMonthAndDay(new Date(due)) })]
    .filter(Boolean)
    .join(', ')
}

/** The kind and trimmed text to send for a typed note. A note that is just a URL gets the kind "link". */
export function normalizeNoteInput(kind: LineKind, typed: string): Pick<LineView, 'kind' | 'text'> {
  const text = typed.trim()
  return { kind: kind === 'note' && asWebUrl(text) ? 'link' : kind, text }
}

export function withoutUrlScheme(address: string): string {
  return address.replace(/^https?:\/\//i, '')
}

export const manualOrderSuffix = () => ` · ${t('in the moderator’s order')}`

export function capitalizeFirst(text: string): string {
  return text.charAt(0).toLocaleUpperCase(siteLanguage()) + text.slice(1)
}

/** A topic's details on one line and without Markdown, for its card. */
export function plainDetailsOf(details: string): string {
  return (
    details
      .replace(/!?\[([^[\]]*)\]\([^)[]*\)/g, '$1')
      .replace(/^[ \t]*(?:[-+*>]|#+|\d+[.)])\s+/gm, '')
      // Strip emphasis marks, except inside a word, as in snake_case. A single tilde, as in 3~5, stays too.
      .replace(/([a-z\d][*_]+(?=[a-z\d]))|[*_`]+|~~/gi, '$1')
      .replace(/\s+/g, ' ')
      .trim()
  )
}

/** The hint that says who will see a vote, shown before voting. Undefined if votes are visible and anonymous. */
export function voteVisibilityText(hidden: boolean, named: boolean): string | undefined {
  if (hidden)
    return named
      ? t('Votes are hidden until voting ends, then shown with names')
      : t('Votes are hidden until voting ends')
  return named ? t('Votes are shown with names') : undefined
}

/** The admission code in two halves, which are easier to read aloud. */
export const formatAdmissionCode = (code: string): string => `${code.slice(0, 5)}-${code.slice(5)}`

export const voteCountText = (count: number): string => t('{count, plural, one {# vote} other {# votes}}', { count })

export function timeLeftText(ms: number, paused = false): string {
  const duration = spokenDurationText(ms)
  return paused ? t('{duration} left, paused.', { duration }) : t('{duration} left.', { duration })
}

export function votesLeftText(count: number): string {
  return count === 0 ? t('No votes left') : t('{count, plural, one {# vote} other {# votes}} left', { count })
}
