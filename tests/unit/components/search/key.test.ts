import { expect, it } from 'vitest'
import { opensSearch } from '#components/search/search-key.ts'

const none = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false, repeat: false, defaultPrevented: false }
const ctrl = { ...none, key: 'k', ctrlKey: true }
const cmd = { ...none, key: 'k', metaKey: true }

it('opens the search with Ctrl+K, and with Cmd+K on a Mac, where Ctrl+K deletes to the end of the line', () => {
  expect([opensSearch(ctrl, 'Linux x86_64'), opensSearch(ctrl, 'Win32'), opensSearch(cmd, 'MacIntel')]).toEqual([
    true,
    true,
    true,
  ])
  expect([opensSearch(ctrl, 'MacIntel'), opensSearch(cmd, 'Win32')]).toEqual([false, false])
})

it('leaves other keys alone', () => {
  for (const other of [
    { altKey: true },
    { shiftKey: true },
    { key: 'j' },
    { repeat: true },
    { defaultPrevented: true },
  ])
    expect(opensSearch({ ...ctrl, ...other }, 'Win32'), JSON.stringify(other)).toBe(false)
  expect(opensSearch({ ...none, key: 'k' }, 'Win32')).toBe(false)
})
