import { afterEach, expect, it, vi } from 'vitest'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { boardPlace } from '#components/board/live/places.ts'
import { createShortcutHandler } from '#components/board/shortcuts/handle-shortcut.ts'
import type { ShortcutContext } from '#components/board/shortcuts/shortcut-effects.ts'
import { setShortcutsEnabled, shortcuts } from '#components/board/shortcuts/shortcut-keys.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { act, by, discussingTea, minutes, noon, seconds, site, votingOnTea, withTopics } from '#tests/unit/board/boards'
import { storeOf } from '#tests/unit/components/board/support/board-store'

afterEach(() => {
  setShortcutsEnabled(true)
  vi.unstubAllGlobals()
})

/** The parts of an element that a key press uses. */
class AnElement extends EventTarget {
  isConnected = true
  dataset: Record<string, string> = {}
  selectors: string[] = []
  parent: AnElement | null = null
  children: AnElement[] = []
  focus = vi.fn()
  blur = vi.fn()
  scrollIntoView = vi.fn()

  get ownerDocument(): AnElement {
    return this.parent?.ownerDocument ?? this
  }
  /** Adds a child that these selectors match. */
  add(...selectors: string[]): AnElement {
    const child = Object.assign(new AnElement(), { selectors, parent: this })
    this.children.push(child)
    return child
  }
  matches(selector: string): boolean {
    return selector.split(', ').some((one) => this.selectors.includes(one))
  }
  closest(selector: string): AnElement | null {
    return this.matches(selector) ? this : (this.parent?.closest(selector) ?? null)
  }
  contains(other: AnElement): boolean {
    return other === this || this.children.some((child) => child.contains(other))
  }
  querySelectorAll(selector: string): AnElement[] {
    return this.children.flatMap((child) => (child.matches(selector) ? child : child.querySelectorAll(selector)))
  }
  querySelector(selector: string): AnElement | null {
    return this.querySelectorAll(selector)[0] ?? null
  }
}

/** A page with two cards and no button. `done` lists the commands sent and the dialogs opened. */
function aPage(who = 'mo', board = discussingTea(), now = noon) {
  const body = new AnElement()
  const cardOf = (topic: string) => Object.assign(body.add('.topic'), { dataset: { topic } }).add('.topic-title')
  const [tea, naps] = [cardOf('tea'), cardOf('naps')] as const
  const kept = new Map<string, string>()
  vi.stubGlobal('document', body)
  vi.stubGlobal('localStorage', {
    getItem: kept.get.bind(kept),
    setItem: kept.set.bind(kept),
    removeItem: kept.delete.bind(kept),
  })

  const done: object[] = []
  const run = async (command: CommandDraft) => {
    done.push(command)
    return { ok: true }
  }
  const live = { run, store: storeOf(who, board), clock: { now: () => now } } as unknown as ShortcutContext['live']
  const handler = createShortcutHandler(document, { live, openDialog: (dialog) => done.push(dialog) })

  /** A capital is pressed with Shift. Returns whether the browser's default was prevented. */
  function press(key: string, target = body, repeat = false): boolean {
    const preventDefault = vi.fn()
    const event = { key, code: '', shiftKey: /^[A-Z]$/.test(key), target, repeat, preventDefault }
    handler.handleKeyDown(event as unknown as KeyboardEvent)
    return preventDefault.mock.calls.length > 0
  }
  const track = (type: string, target: AnElement) => handler.trackField({ type, target } as unknown as Event)
  return { body, tea, naps, done, press, track, store: live.store }
}

const talking = act(discussingTea(), by('bo'), { type: 'raise-hand', participantId: 'bo' })
const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
const voted = ['ana', 'mo'].reduce((board, who) => act(board, by(who), { type: 'vote', topicId: 'tea' }), voting)
const endsAt = noon + minutes(5) + seconds(20)
const thumbsUp = ['ana', 'bo'].reduce(
  (board, who) => act(board, by(who), { type: 'thumb', value: 'up' }, endsAt - 1),
  votingOnTea(),
)
const counted = act(thumbsUp, site, { type: 'round-up', roundId: 'box', endsAt }, endsAt)

const results: Record<string, [Board, object]> = {
  p: [voting, { kind: 'propose' }],
  v: [voting, { type: 'vote', topicId: 'tea' }],
  V: [voted, { type: 'unvote', topicId: 'tea' }],
  d: [voting, { type: 'set-done', done: true }],
  h: [talking, { type: 'raise-hand' }],
  1: [votingOnTea(), { type: 'thumb', value: 'up' }],
  2: [votingOnTea(), { type: 'thumb', value: 'sideways' }],
  3: [votingOnTea(), { type: 'thumb', value: 'down' }],
  g: [talking, { type: 'pause-timebox' }],
  '+': [talking, { type: 'extend-timebox', seconds: 60 }],
  '-': [talking, { type: 'extend-timebox', seconds: -60 }],
  e: [talking, { type: 'end-timebox' }],
  c: [counted, { type: 'continue-topic' }],
  x: [counted, { type: 'hold-outcome' }],
  n: [talking, { type: 'next-topic', topicId: 'naps' }],
  a: [talking, { type: 'park-topic', topicId: 'tea' }],
  f: [talking, { type: 'call-on', participantId: 'bo' }],
  z: [talking, { type: 'undo' }],
  C: [voting, { type: 'set-phase', phase: 'collecting' }],
  B: [withTopics(), { type: 'set-phase', phase: 'voting' }],
  D: [voting, { type: 'set-phase', phase: 'discussing' }],
  X: [talking, { kind: 'close' }],
  s: [talking, { kind: 'settings' }],
  w: [talking, { kind: 'people' }],
  i: [talking, { kind: 'invite' }],
  o: [talking, { kind: 'log' }],
  t: [talking, { kind: 'alerts' }],
  '?': [talking, { kind: 'shortcuts' }],
}
const testedBelow = ['j', 'k', 'l', 'm']

it.each(shortcuts().filter(({ action, key }) => action && !testedBelow.includes(key)))(
  'reaches $action without a button, for those who may use it',
  ({ key, shift, only }) => {
    const typed = shift ? key.toUpperCase() : key
    const [board, result] = results[typed] ?? []
    const doneBy = (who: string) => {
      const { press, tea, done } = aPage(who, board)
      press(typed, tea)
      return done
    }
    expect(doneBy('mo')).toMatchObject([result])
    expect(doneBy('ana')).toMatchObject(only ? [] : [result])
  },
)

it('goes from card to card with J and K', () => {
  const { press, tea, naps } = aPage()
  press('j', tea)
  expect(naps.focus).toHaveBeenCalledOnce()
  press('k', naps)
  expect(tea.focus).toHaveBeenCalledOnce()
})

it('lets a moderator move a card with M and the arrows, until another key', () => {
  for (const who of ['mo', 'ana']) {
    const { press, body, naps, done } = aPage(who, withTopics())
    press('m', naps)
    for (const key of ['ArrowUp', 'Escape', 'ArrowUp']) body.dispatchEvent(Object.assign(new Event('keydown'), { key }))
    expect(done).toEqual(who === 'mo' ? [{ type: 'move-topic', topicId: 'naps', beforeId: 'tea' }] : [])
  }
})

it('acts once, however long the key is held', () => {
  const { press, body, done } = aPage()
  expect(press('g')).toBe(true)
  press('g', body, true)
  expect(done).toHaveLength(1)
})

it.each([
  ['n', 1],
  ['a', 1],
  ['z', 1],
  ['+', 2],
  ['-', 2],
])('sends the command of %s this often if it is pressed again while it waits: %i', (key, count) => {
  const { press, done, store } = aPage('mo', talking)
  press(key)
  const command = { id: 'first', ...done[0] } as BoardCommand
  store.setPending([{ command, place: boardPlace, state: 'sending', version: null }], false)

  press(key)

  expect(done).toHaveLength(count)
})

it('ignores N for as long as its button does, however late the next topic arrived', () => {
  const onNaps = act(discussingTea(), by('mo'), { type: 'next-topic', topicId: 'naps' })
  const { press, body, done } = aPage('mo', onNaps, noon + seconds(2))
  const button = body.add('.next-step[data-just-changed]')
  press('n')
  expect(done).toEqual([])

  button.selectors = []
  press('n')
  expect(done).toHaveLength(1)
})

it('leaves the key to the browser if it does nothing', () => {
  expect(aPage('ana').press('n')).toBe(false)
})

it('undoes nothing after half a minute', () => {
  const { press, done } = aPage('mo', talking, noon + seconds(30))
  press('z')
  expect(done).toEqual([])
})

it.each([
  ['l', 'line'],
  ['p', 'propose'],
])('focuses a field on the page with %s', (key, name) => {
  const { press, body, done } = aPage()
  const field = body.add('input', `[data-key="${name}"]`)
  press(key)
  expect(field.focus).toHaveBeenCalledOnce()
  expect(done).toEqual([])
})

it('prefers the note field of the focused card', () => {
  const { press, body } = aPage()
  const main = body.add('input', '[data-key="line"]')
  const card = body.add('.topic')
  const own = card.add('textarea')
  press('l', card)
  expect(own.focus).toHaveBeenCalledOnce()
  expect(main.focus).not.toHaveBeenCalled()
})

it('votes for the focused topic only', () => {
  const { press, done } = aPage('ana', voting)
  press('v')
  expect(done).toEqual([])
})

it('does nothing while someone types, or a dialog is open, even without focus', () => {
  const { press, body, done } = aPage()
  press('n', body.add('input'))
  press('n', body.add('textarea'))
  body.add('dialog[open]')
  press('n')
  press('?')
  expect(done).toEqual([])
})

it.each(['pointerdown', 'Tab', 'Escape'])('takes keys as text after the focused field is removed, until %s', (end) => {
  const { press, track, body, tea, done } = aPage()
  const field = body.add('input')
  track('focusin', field)
  field.isConnected = false
  track('focusin', tea)
  for (const key of 'again?') press(key, tea)
  expect(done).toEqual([])

  if (end === 'pointerdown') track(end, body)
  else press(end)
  press('g')
  expect(done).toHaveLength(1)
})

it.each(['dialog', '.board-join'])('has shortcuts right after a form in %s was sent', (around) => {
  const { press, track, body, done } = aPage()
  const field = body.add(around).add('input')
  track('focusin', field)
  field.isConnected = false
  press('g')
  expect(done).toHaveLength(1)
})

it('opens the list of keys even if keys are off, so that they can be turned on', () => {
  const { press, done } = aPage()
  setShortcutsEnabled(false)
  expect([press('?'), press('g')]).toEqual([true, false])
  expect(done).toEqual([{ kind: 'shortcuts' }])
})

it('lets someone who is typing a note vote with Escape and a digit, and takes them back to the note', () => {
  const { press, body, done } = aPage('ana', votingOnTea())
  const field = body.add('input', '[data-key="line"]')
  const up = body.add('.thumb', '[data-key="thumb-up"]')
  press('3', field)
  press('Escape', field)
  expect(done).toEqual([])
  expect(up.focus).toHaveBeenCalledOnce()
  expect(field.focus).not.toHaveBeenCalled()

  press('3', up)
  expect(done).toMatchObject([{ type: 'thumb', value: 'down' }])
  expect(field.focus).toHaveBeenCalledOnce()
})
