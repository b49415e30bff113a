import { readdirSync, readFileSync } from 'node:fs'
import { createElement } from 'react'
import { expect, it } from 'vitest'
import { findShortcut, keyLabelsOf, type ShortcutKeyPress, shortcuts } from '#components/board/dialogs/shortcut-keys.ts'
import { ShortcutList } from '#components/board/dialogs/shortcut-list.tsx'
import { PhaseBar } from '#components/board/phase-bar.tsx'
import { CurrentTopicNotes } from '#components/board/stage/current-topic-notes.tsx'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import type { Board, Instant } from '#lib/board/model/state'
import { aBoard, act, by, discussingTea, minutes, noon, votingOnTea, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from './cards.ts'
import { drawn } from './drawn.ts'

const press = (key: string, more: Partial<ShortcutKeyPress> = {}) =>
  findShortcut({ key, code: '', shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, ...more })?.action

it('votes without Shift and takes the vote back with Shift, regardless of Caps Lock', () => {
  expect(press('v')).toBe('vote')
  expect(press('V')).toBe('vote')
  expect(press('V', { shiftKey: true })).toBe('unvote')
  expect(press('v', { shiftKey: true })).toBe('unvote')
})

it('changes the phase only with Shift', () => {
  expect(press('D')).toBe('done')
  expect(press('D', { shiftKey: true })).toBe('phase-discussing')
  expect(press('x')).toBe('hold')
  expect(press('X', { shiftKey: true })).toBe('close')
  expect(press('n', { shiftKey: true })).toBeUndefined()
  expect(press('+', { shiftKey: true })).toBe('minute-more')
})

it('leaves shortcuts with Ctrl, Alt and Command to the browser', () => {
  for (const held of ['ctrlKey', 'metaKey', 'altKey'] as const) expect(press('v', { [held]: true })).toBeUndefined()
})

it("goes by the key's position on non-Latin keyboards, and by its character otherwise", () => {
  expect(press('м', { code: 'KeyV' })).toBe('vote')
  expect(press('.', { code: 'KeyV' })).toBeUndefined()
  expect(press('١', { code: 'Digit1' })).toBe('thumb-up')
  expect(press('?', { shiftKey: true, code: 'Slash' })).toBe('keys')
})

it('assigns each key once', () => {
  const caps = shortcuts().map((key) => keyLabelsOf(key).join(' '))
  expect(new Set(caps).size).toBe(caps.length)
})

/** The `data-key` values of the board's buttons and fields. `*` stands for values that are only known at runtime. */
function keysOnTheBoard(): string[] {
  const folder = new URL('../../../../components/board/', import.meta.url)
  const sources = readdirSync(folder, { encoding: 'utf8', recursive: true }).filter((name) => name.endsWith('.tsx'))
  const found = sources.flatMap((name) => [...readFileSync(new URL(name, folder), 'utf8').matchAll(/data-key=(.*)$/gm)])
  return found.flatMap(([, value = '']) => {
    const [made] = /(?<=^\{`)[^`]*(?=`)/.exec(value) ?? []
    if (made) return [made.replace(/\$\{.*\}/, '*')]
    return (/^"[^"]*"|^\{.*?\}/.exec(value)?.[0] ?? '').match(/(?<=["'])[a-z-]+(?=["'])/g) ?? []
  })
}

it('has a button for each key, and a key for each button with one', () => {
  const walks = ['next-card', 'last-card']
  const acts = [...new Set(shortcuts().flatMap(({ action: act }) => (act && !walks.includes(act) ? [act] : [])))]
  const there = [...new Set(keysOnTheBoard())]
  const fits = (name: string, act: string) => name === act || (name.endsWith('*') && act.startsWith(name.slice(0, -1)))
  expect(acts.filter((act) => !there.some((name) => fits(name, act)))).toEqual([])
  expect(there.filter((name) => !acts.some((act) => fits(name, act)))).toEqual([])
})

it('has one visible button for each key of the current phase, and none for people who may not use it', () => {
  const keysOf = (who: 'ana' | 'mo', board: Board, now: Instant = noon) => {
    const parts = createElement(
      'div',
      {},
      createElement(PhaseBar),
      createElement(CurrentTopicPanel),
      createElement(CurrentTopicNotes),
    )
    return [...drawn(board, who, parts, now).matchAll(/data-key="([^"]*)"/g)].map(([, key]) => key).sort()
  }
  const phases = ['close', 'phase-collecting', 'phase-discussing', 'phase-voting', 'settings']
  const ready = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'discussing' })
  expect(keysOf('mo', ready)).toEqual([...phases, 'go', 'undo'].sort())
  const clock = ['end', 'floor', 'go', 'minute-less', 'minute-more', 'next', 'park']
  expect(keysOf('mo', discussingTea())).toEqual([...phases, ...clock, 'hand', 'line', 'undo'].sort())
  expect(keysOf('ana', discussingTea())).toEqual(['hand', 'line'])
  const thumbs = ['thumb-down', 'thumb-sideways', 'thumb-up']
  const opened = noon + minutes(5)
  // The thumbs are there twice: the width of the screen decides which are shown.
  expect(keysOf('ana', votingOnTea(), opened)).toEqual(['hand', 'line', ...thumbs, ...thumbs].sort())
  expect(keysOf('mo', votingOnTea(), opened)).toEqual(
    expect.arrayContaining([...thumbs, 'continue', 'next', 'park', 'line']),
  )
})

it('shows moderators their own keys', () => {
  const sheet = (who: string) => wordsOf(shownTo(who, aBoard(), ShortcutList, {}))
  expect(sheet('ana')).toContain('Shift V Take back a vote from it')
  expect(sheet('ana')).not.toMatch(/Moderating|Timer/)
  expect(sheet('mo')).toContain('Moderating F Call on the next speaker')
  expect(sheet('mo')).toContain('Timer G Start, pause, or resume')
})
