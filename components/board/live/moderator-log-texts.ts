import type { ActKind } from '#lib/board/decide/moderator-log'
import type { ActView } from '#lib/board/view/moderator-log'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import type { BoardIndex } from './board-lookup-maps.ts'
import { bidiIsolate } from './labels-and-formatting.ts'

/** The text for each kind of log entry. The person's name goes before it, and `…` stands for a topic or person. */
const logTemplates = perLanguage(
  () =>
    ({
      'phase-collecting': 'went back to collecting topics',
      'phase-voting': 'started voting',
      'phase-discussing': 'started the discussion',
      'phase-closed': 'closed the board',
      reopen: 'reopened the board',
      'start-clock': 'set a timer',
      'stop-clock': 'stopped the timer',
      'change-settings': 'changed the settings',
      'show-votes': 'revealed the votes',
      'hide-votes': 'hid the votes',
      'lock-board': 'locked the board',
      'unlock-board': 'unlocked the board',
      'renew-code': 'changed the board code',
      'fresh-ballots': 'reset the votes',
      'set-paper-voters': 'changed the number of paper voters',
      'set-paper-votes': 'entered paper votes for …',
      'remove-topic': 'removed …',
      'park-topic': 'parked …',
      'unpark-topic': 'brought back …',
      'move-topic': 'moved …',
      'merge-topics': 'merged … with another topic',
      'unmerge-topic': 'unmerged …',
      'name-table': 'changed the name of a table',
      'set-tables': 'changed the number of tables',
      'start-topic': 'started …',
      'pause-timebox': 'paused the timer',
      'resume-timebox': 'resumed the timer',
      'extend-timebox': 'added time',
      'shorten-timebox': 'shortened the timer',
      'end-timebox': 'started the thumb vote',
      'continue-topic': 'gave the topic more time',
      'finish-topic': 'finished the topic',
      'hold-outcome': 'stopped the countdown',
      'vote-continued': 'added time to …',
      'vote-moved-on': 'finished …',
      'take-over': 'took over as acting moderator',
      'moderator-back': t('A moderator is back, so … is no longer acting moderator'),
      'drop-topic': 'dropped …',
      'drop-topics': 'dropped all open topics',
      'carry-topic': 'carried … over',
      'carry-topics': 'carried over all open topics',
      'remove-participant': 'removed … from the board',
      'readmit-participant': 'let … back in',
      'make-moderator': 'made … a moderator',
      'end-moderator': 'removed … as moderator',
      'remove-line': 'removed a note',
      'hide-topic': 'hid …',
      'hide-line': 'hid a note',
      'hide-person': 'hid the name of …',
      'restore-topic': 'unhid …',
      'restore-line': 'unhid a note',
      'restore-person': 'unhid the name of …',
    }) as const satisfies Record<ActKind, string>,
)

export function hasLogTemplate(kind: string): kind is ActKind {
  return Object.hasOwn(logTemplates(), kind)
}

type NameIndex = Pick<BoardIndex, 'topics' | 'people'>

/** A log entry as a sentence, such as "Mo started “Tea”". Uses only names that this viewer may see. */
export function logEntryText(
  act: Pick<ActView, 'kind' | 'by' | 'target' | 'table'>,
  named: NameIndex,
  meId?: string,
): string {
  const { kind, by, target, table } = act
  const unnamed = table ? t('Someone') : t('A moderator')
  const who = kind.startsWith('vote-') ? t('The vote') : by === meId ? t('You') : personNameOf(by, named, unnamed)
  if (kind === 'moderator-back')
    return logTemplates()[kind].replace('…', () => logEntryTargetNameOf(kind, target, named))
  const what = hasLogTemplate(kind) ? logTemplates()[kind] : 'did something'
  return `${who} ${what.replace('…', () => logEntryTargetNameOf(kind, target, named))}${table ? ` at table ${table}` : ''}`
}

export function undoneByText({ undoneBy }: Pick<ActView, 'undoneBy'>, named: NameIndex, meId?: string): string {
  if (!undoneBy) return 'undone'
  return `undone by ${undoneBy === meId ? 'you' : personNameOf(undoneBy, named, 'a moderator')}`
}

function personNameOf(id: string | null, { people }: NameIndex, other: string): string {
  const name = people.get(id ?? '')?.name
  return name ? bidiIsolate(name) : other
}

function logEntryTargetNameOf(kind: string, target: string | null, named: NameIndex): string {
  const topic = named.topics.get(target ?? '')
  const title = topic?.secret ? undefined : topic?.title
  if (title) return `“${bidiIsolate(title)}”`
  const aboutTopic = kind.includes('topic') || kind.includes('votes') || kind.startsWith('vote-')
  return aboutTopic ? 'a topic' : personNameOf(target, named, 'someone')
}
