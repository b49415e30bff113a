/** The groups of the shortcuts dialog, in order. */
export const shortcutGroups = ['Topics', 'Voting', 'Discussion', 'Everywhere', 'Timer', 'Moderating'] as const
export type ShortcutGroup = (typeof shortcutGroups)[number]

/**
 * A keyboard shortcut. It clicks the button whose `data-key` equals `action`, looking in the focused topic card first
 * and then, unless `inCard` is set, on the whole board. A shortcut without `action` is only listed in the help dialog,
 * because the focused element handles that key itself.
 */
export type Shortcut = {
  group: ShortcutGroup
  key: string
  shift?: true
  action?: string
  inCard?: true
  description: string
  /** Restricts the shortcut: `moderate` to moderators, `run` to moderators and the person who runs a table's timer. */
  only?: 'moderate' | 'run'
}

/** All shortcuts. Those that change the phase need Shift, to avoid accidents. */
export const shortcuts: readonly Shortcut[] = [
  { group: 'Topics', key: 'j', action: 'next-card', description: 'Go to the next topic' },
  { group: 'Topics', key: 'k', action: 'last-card', description: 'Go to the previous topic' },
  { group: 'Topics', key: 'p', action: 'propose', description: 'Propose a topic' },
  { group: 'Voting', key: 'v', action: 'vote', inCard: true, description: 'Vote for the selected topic' },
  { group: 'Voting', key: 'v', shift: true, action: 'unvote', inCard: true, description: 'Take back a vote from it' },
  { group: 'Voting', key: 'd', action: 'done', description: 'I’m done voting (on or off)' },
  { group: 'Discussion', key: 'h', action: 'hand', description: 'Raise or lower your hand' },
  { group: 'Discussion', key: 'l', action: 'line', description: 'Add a note' },
  { group: 'Discussion', key: 'Esc', description: 'Leave the note, to vote or raise your hand' },
  { group: 'Discussion', key: '1', action: 'thumb-up', description: 'Thumb up: more time' },
  { group: 'Discussion', key: '2', action: 'thumb-sideways', description: 'Thumb sideways: either is fine' },
  { group: 'Discussion', key: '3', action: 'thumb-down', description: 'Thumb down: move on' },
  { group: 'Timer', key: 'g', action: 'go', description: 'Start, pause, or resume', only: 'run' },
  { group: 'Timer', key: '+', action: 'minute-more', description: 'Add a minute', only: 'run' },
  { group: 'Timer', key: '-', action: 'minute-less', description: 'Take off a minute', only: 'run' },
  { group: 'Timer', key: 'e', action: 'end', description: 'Start the thumb vote now', only: 'run' },
  { group: 'Timer', key: 'c', action: 'continue', description: 'Give the topic more time', only: 'run' },
  { group: 'Timer', key: 'x', action: 'hold', description: 'Stop the countdown', only: 'run' },
  { group: 'Timer', key: 'n', action: 'next', description: 'Go on to the next topic', only: 'run' },
  { group: 'Timer', key: 'a', action: 'park', description: 'Park the topic', only: 'moderate' },
  { group: 'Moderating', key: 'f', action: 'floor', description: 'Call on the next speaker', only: 'run' },
  { group: 'Moderating', key: 'z', action: 'undo', description: 'Undo the last action', only: 'run' },
  {
    group: 'Moderating',
    key: 'm',
    action: 'move',
    inCard: true,
    description: 'Grab the selected topic',
    only: 'moderate',
  },
  { group: 'Moderating', key: '↑ ↓', description: 'Move the topic you grabbed', only: 'moderate' },
  { group: 'Moderating', key: 'Home', description: 'Move it to the top', only: 'moderate' },
  {
    group: 'Moderating',
    key: 'c',
    shift: true,
    action: 'phase-collecting',
    description: 'Switch to collecting',
    only: 'moderate',
  },
  {
    group: 'Moderating',
    key: 'b',
    shift: true,
    action: 'phase-voting',
    description: 'Switch to voting',
    only: 'moderate',
  },
  {
    group: 'Moderating',
    key: 'd',
    shift: true,
    action: 'phase-discussing',
    description: 'Switch to discussing',
    only: 'moderate',
  },
  {
    group: 'Moderating',
    key: 'x',
    shift: true,
    action: 'close',
    description: 'Close the board (asks first)',
    only: 'moderate',
  },
  { group: 'Moderating', key: 's', action: 'settings', description: 'Board settings', only: 'moderate' },
  { group: 'Everywhere', key: 'w', action: 'people', description: 'See who’s here' },
  { group: 'Everywhere', key: 'i', action: 'invite', description: 'Invite people' },
  { group: 'Everywhere', key: 'o', action: 'acts', description: 'Moderator log' },
  { group: 'Everywhere', key: 't', action: 'signals', description: 'Sounds and alerts' },
  { group: 'Everywhere', key: '?', action: 'keys', description: 'Show these shortcuts' },
]

/** The key labels to display for a shortcut, such as `['Shift', 'V']`. */
export function keyLabelsOf({ key, shift }: Pick<Shortcut, 'key' | 'shift'>): string[] {
  const cap = key.length === 1 ? key.toUpperCase() : key
  return shift ? ['Shift', cap] : [cap]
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
  return shortcuts.find(
    (one) => one.action !== undefined && one.key === sign && (!isLetter || (one.shift === true) === shiftKey),
  )
}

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
