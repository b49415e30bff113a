import { expect, it } from 'vitest'
import { isSearchShortcut } from '#components/search/search-shortcut.ts'

const none = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false, repeat: false, defaultPrevented: false }
const ctrl = { ...none, key: 'k', ctrlKey: true }
const cmd = { ...none, key: 'k', metaKey: true }

it('opens the search with Ctrl+K, and with Cmd+K on a Mac, where Ctrl+K deletes to the end of the line', () => {
  expect([
    isSearchShortcut(ctrl, 'Linux x86_64'),
    isSearchShortcut(ctrl, 'Win32'),
    isSearchShortcut(cmd, 'MacIntel'),
  ]).toEqual([true, true, true])
  expect([isSearchShortcut(ctrl, 'MacIntel'), isSearchShortcut(cmd, 'Win32')]).toEqual([false, false])
})

it('leaves other keys alone', () => {
  for (const other of [
    { altKey: true },
    { shiftKey: true },
    { key: 'j' },
    { repeat: true },
    { defaultPrevented: true },
  ])
    expect(isSearchShortcut({ ...ctrl, ...other }, 'Win32'), JSON.stringify(other)).toBe(false)
  expect(isSearchShortcut({ ...none, key: 'k' }, 'Win32')).toBe(false)
})
