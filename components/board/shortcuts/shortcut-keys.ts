import type { BoardAction } from '#components/board/parts/actions.ts'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'

/** The groups of the shortcuts dialog, in order. */
export const shortcutGroups = perLanguage(() => ({
  topics: t('Topics'),
  voting: t('Voting'),
  discussion: t('Discussion'),
  everywhere: t('Everywhere'),
  timer: t('Timer'),
  moderating: t('Moderating'),
}))
type ShortcutGroup = keyof ReturnType<typeof shortcutGroups>

/** What a shortcut does to the selected topic, which is the card with the focus. */
export type CardAction = 'vote' | 'unvote' | 'move'
export type DialogAction = 'people' | 'invite' | 'log' | 'alerts' | 'shortcuts' | 'settings' | 'close'
export type ShortcutAction =
  BoardAction | CardAction | DialogAction | 'next-card' | 'last-card' | 'propose' | 'line' | 'undo'

/** A keyboard shortcut. One without `action` is only listed in the help dialog, and `handle-shortcut.ts` knows its key. */
export type Shortcut = {
  group: ShortcutGroup
  key: string
  shift?: true
  action?: ShortcutAction
  description: string
  /** Restricts the shortcut: `moderate` to moderators, `run` to moderators and the person who runs a table's timer. */
  only?: 'moderate' | 'run'
}

/** All shortcuts. Those that change the phase need Shift, to avoid accidents. */
export const shortcuts = perLanguage((): readonly Shortcut[] => [
  { group: 'topics', key: 'j', action: 'next-card', description: t('Go to the next topic') },
  { group: 'topics', key: 'k', action: 'last-card', description: t('Go to the previous topic') },
  { group: 'topics', key: 'p', action: 'propose', description: t('Propose a topic') },
  { group: 'voting', key: 'v', action: 'vote', description: t('Vote for the selected topic') },
  {
    group: 'voting',
    key: 'v',
    shift: true,
    action: 'unvote',
    description: t('Take back a vote from it'),
  },
  { group: 'voting', key: 'd', action: 'done', description: t('I’m done voting (on or off)') },
  { group: 'discussion', key: 'h', action: 'hand', description: t('Raise or lower your hand') },
  { group: 'discussion', key: 'l', action: 'line', description: t('Add a note') },
  {
    group: 'discussion',
    // A shortcut without an action is only shown, so its key can be translated.
    key: tIn('keyboard key', 'Esc'),
    description: t('Leave the note, to vote or raise your hand'),
  },
  { group: 'discussion', key: '1', action: 'thumb-up', description: t('Thumb up: more time') },
  { group: 'discussion', key: '2', action: 'thumb-sideways', description: t('Thumb sideways: either is fine') },
  { group: 'discussion', key: '3', action: 'thumb-down', description: t('Thumb down: move on') },
  { group: 'timer', key: 'g', action: 'start-or-pause', description: t('Start, pause, or resume'), only: 'run' },
  { group: 'timer', key: '+', action: 'minute-more', description: t('Add a minute'), only: 'run' },
  { group: 'timer', key: '-', action: 'minute-less', description: t('Take off a minute'), only: 'run' },
  { group: 'timer', key: 'e', action: 'start-thumb-vote', description: t('Start the thumb vote now'), only: 'run' },
  { group: 'timer', key: 'c', action: 'more-time', description: t('Give the topic more time'), only: 'run' },
  { group: 'timer', key: 'x', action: 'stop-countdown', description: t('Stop the countdown'), only: 'run' },
  { group: 'timer', key: 'n', action: 'next-topic', description: t('Go on to the next topic'), only: 'run' },
  { group: 'timer', key: 'a', action: 'park', description: t('Park the topic'), only: 'moderate' },
  { group: 'moderating', key: 'f', action: 'next-speaker', description: t('Call on the next speaker'), only: 'run' },
  { group: 'moderating', key: 'z', action: 'undo', description: t('Undo the last action'), only: 'run' },
  {
    group: 'moderating',
    key: 'm',
    action: 'move',
    description: t('Grab the selected topic'),
    only: 'moderate',
  },
  { group: 'moderating', key: '↑ ↓', description: t('Move the topic you grabbed'), only: 'moderate' },
  { group: 'moderating', key: tIn('keyboard key', 'Home'), description: t('Move it to the top'), only: 'moderate' },
  {
    group: 'moderating',
    key: 'c',
    shift: true,
    action: 'phase-collecting',
    description: t('Switch to collecting'),
    only: 'moderate',
  },
  {
    group: 'moderating',
    key: 'b',
    shift: true,
    action: 'phase-voting',
    description: t('Switch to voting'),
    only: 'moderate',
  },
  {
    group: 'moderating',
    key: 'd',
    shift: true,
    action: 'phase-discussing',
    description: t('Switch to discussing'),
    only: 'moderate',
  },
  {
    group: 'moderating',
    key: 'x',
    shift: true,
    action: 'close',
    description: t('Start the closing round (asks first)'),
    only: 'moderate',
  },
  { group: 'moderating', key: 's', action: 'settings', description: t('Board settings'), only: 'moderate' },
  { group: 'everywhere', key: 'w', action: 'people', description: t('See who’s here') },
  { group: 'everywhere', key: 'i', action: 'invite', description: t('Invite people') },
  { group: 'everywhere', key: 'o', action: 'log', description: t('Moderator log') },
  { group: 'everywhere', key: 't', action: 'alerts', description: t('Sounds and alerts') },
  { group: 'everywhere', key: '?', action: 'shortcuts', description: t('Show these shortcuts') },
])

/** The key labels to display for a shortcut, such as `['Shift', 'V']`. */
export function keyLabelsOf({ key, shift }: Pick<Shortcut, 'key' | 'shift'>): string[] {
  const cap = key.length === 1 ? key.toUpperCase() : key
  return shift ? [tIn('keyboard key', 'Shift'), cap] : [cap]
}

export type ShortcutKeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>

/** Finds the shortcut for a key press. On non-Latin keyboard layouts, it matches by the key's physical position. */
export function findShortcut({
  key,
  code,
  shiftKey,
  ctrlKey,
  metaKey,
  altKey,
}: ShortcutKeyPress): Shortcut | undefined {
  if (ctrlKey || metaKey || altKey) return undefined
  const latin = /^[\u0021-\u007e]$/.test(key)
  const sign = latin ? key.toLowerCase() : (/^(?:Key|Digit)([A-Z0-9])$/.exec(code)?.[1]?.toLowerCase() ?? key)
  const isLetter = /^[a-z]$/.test(sign)
  return shortcuts().find(
    (one) => one.action !== undefined && one.key === sign && (!isLetter || (one.shift === true) === shiftKey),
  )
}

// Not translated: the browser stores the setting under this name.
const storageKey = 'quorum board keys'
/** The on/off setting for shortcuts, used only in browsers without localStorage. */
let enabledInMemory = true

/** Whether shortcuts are on in this browser. Voice control may trigger them, so they can be turned off (WCAG 2.1.4). */
export function areShortcutsEnabled(): boolean {
  try {
    return localStorage.getItem(storageKey) !== 'off'
  } catch {
    return enabledInMemory
  }
}

export function setShortcutsEnabled(on: boolean): void {
  enabledInMemory = on
  try {
    if (on) localStorage.removeItem(storageKey)
    else localStorage.setItem(storageKey, 'off')
  } catch {
    // Without localStorage, shortcuts are on again after a reload.
  }
}
