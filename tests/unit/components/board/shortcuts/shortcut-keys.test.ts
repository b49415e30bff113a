import { expect, it } from 'vitest'
import {
  findShortcut,
  keyLabelsOf,
  type ShortcutKeyPress,
  shortcuts,
} from '#components/board/shortcuts/shortcut-keys.ts'
import { ShortcutList } from '#components/board/shortcuts/shortcut-list.tsx'
import { aBoard } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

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
  expect(press('x')).toBe('stop-countdown')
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
  expect(press('?', { shiftKey: true, code: 'Slash' })).toBe('shortcuts')
})

it('assigns each key once', () => {
  const caps = shortcuts().map((key) => keyLabelsOf(key).join(' '))
  expect(new Set(caps).size).toBe(caps.length)
})

it('shows moderators their own keys', () => {
  const sheet = (who: string) => wordsOf(shownTo(who, aBoard(), ShortcutList, {}))
  expect(sheet('ana')).toContain('Shift V Take back a vote from it')
  expect(sheet('ana')).not.toMatch(/Moderating|Timer/)
  expect(sheet('mo')).toContain('Moderating F Call on the next speaker')
  expect(sheet('mo')).toContain('Timer G Start, pause, or resume')
})
