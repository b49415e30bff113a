import { afterEach, expect, it, vi } from 'vitest'
import { createTabStatus } from '#components/board/call/tab-status.ts'

afterEach(() => vi.unstubAllGlobals())

const anIcon = () => ({ type: 'image/png', href: '/icon.png', isConnected: true })

it('touches the icons only when the favicon changes or the page has replaced them', () => {
  let icon = anIcon()
  const querySelectorAll = vi.fn(() => [icon])
  vi.stubGlobal('document', { title: 'Board', querySelectorAll })
  const show = createTabStatus()

  for (const text of ['4:59', '4:59', '4:58']) show(text, 'five')
  expect([document.title, icon.href]).toEqual(['4:58 · Board', 'five'])
  expect(querySelectorAll).toHaveBeenCalledOnce()

  icon.isConnected = false
  icon = anIcon()
  for (const text of ['4:57', '4:56']) show(text, 'five')
  expect(icon.href).toBe('five')
  expect(querySelectorAll).toHaveBeenCalledTimes(2)

  show('', null)
  expect([document.title, icon]).toEqual(['Board', anIcon()])
})
