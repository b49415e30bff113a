import { afterEach, expect, it, vi } from 'vitest'
import { playAlerts, setAlertEnabled } from '#components/board/call/alerts.ts'
import { areShortcutsEnabled, setShortcutsEnabled } from '#components/board/shortcuts/shortcut-keys.ts'
import { tabStorage } from '#components/ui/browser-storage.ts'
import { readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

afterEach(() => vi.unstubAllGlobals())

/** Like in browsers that block site data: even the name throws. */
function blocked(name: string): void {
  Object.defineProperty(globalThis, name, {
    configurable: true,
    get: () => {
      throw new DOMException('Access is denied for this document.', 'SecurityError')
    },
  })
}

it('works without storage if site data is blocked', () => {
  const names = ['sessionStorage', 'localStorage'] as const
  const before = names.map((name) => Object.getOwnPropertyDescriptor(globalThis, name))
  vi.stubGlobal('window', {})
  for (const name of names) blocked(name)
  try {
    expect(tabStorage()).toBeNull()
    setShortcutsEnabled(false)
    expect(areShortcutsEnabled()).toBe(false)
    setShortcutsEnabled(true)
    expect(areShortcutsEnabled()).toBe(true)
  } finally {
    for (const [at, name] of names.entries()) {
      const was = before[at]
      if (was) Object.defineProperty(globalThis, name, was)
      else Reflect.deleteProperty(globalThis, name)
    }
  }
})

it('leaves alone the storage that a newer Node has for its whole process', () => {
  const storage = { getItem: () => 'of another request', setItem: vi.fn() }
  vi.stubGlobal('window', undefined)
  vi.stubGlobal('sessionStorage', storage)

  storeTabDraft('title', 'Tea')

  expect([tabStorage(), readTabDraft('title')]).toEqual([null, null])
  expect(storage.setItem).not.toHaveBeenCalled()
})

it('alerts with each notification, even though it replaces the last one', async () => {
  const shown: { tag?: string; renotify?: boolean }[] = []
  const Notification = Object.assign(
    class {
      constructor(_title: string, options: object) {
        shown.push(options)
      }
      close(): void {
        shown.pop()
      }
    },
    { requestPermission: async () => 'granted' },
  )
  vi.stubGlobal('Notification', Notification)
  vi.stubGlobal('isSecureContext', true)
  vi.stubGlobal('document', { visibilityState: 'hidden' })
  const kept = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
  })
  await setAlertEnabled('notification', true)
  playAlerts('minute', 'Tea')
  playAlerts('zero', 'Tea')
  expect(shown).toHaveLength(2)
  expect(shown.every(({ renotify }) => renotify === true)).toBe(true)
  expect(new Set(shown.map(({ tag }) => tag)).size).toBe(1)
})
