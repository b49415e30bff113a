import type { Element as ParsedElement } from 'happy-dom'
import { act, type ReactNode } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { onTestFinished, vi } from 'vitest'
import * as html from '#tests/support/html'
import { noon } from '#tests/unit/board/boards'
import { pass, wait } from './pass.ts'
import { aStorage } from './tab-storage.ts'

// What a person sees and does in a page that happy-dom shows. It has no styles, so layout needs a browser.

const fields = 'input:not([type=hidden]), select, textarea'
const parsed = (element: Element) => element as unknown as ParsedElement
const withoutIsolates = (text: string) => text.replaceAll(/[\u2068\u2069]/g, '')

let root: Root | null = null

/** Gives the running test a new browser without a network, in which it is noon. */
export function startBrowser(): void {
  vi.useFakeTimers({ now: noon })
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.stubGlobal('BroadcastChannel', undefined)
  vi.stubGlobal('localStorage', aStorage())
  vi.stubGlobal('sessionStorage', aStorage())
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))
  const timeouts = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => new AbortController().signal)

  onTestFinished(async () => {
    await leave()
    history.replaceState(null, '', '/')
    timeouts.mockRestore()
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })
}

async function leave(): Promise<void> {
  await act(async () => root?.unmount())
  root = null
  document.body.replaceChildren()
}

/** Shows new content as after a page load: only the browser's storage stays. */
export async function load(content: ReactNode): Promise<void> {
  await leave()
  root = createRoot(document.body.appendChild(document.createElement('div')))
  await pass(() => render(content))
}

export function render(content: ReactNode): void {
  root?.render(content)
}

export function dialog(): HTMLDialogElement | null {
  return [...document.querySelectorAll<HTMLDialogElement>('dialog[open]')].at(-1) ?? null
}

/** A dialog covers the page. */
const inReach = (): Element => dialog() ?? document.body

export function find<Found extends Element = HTMLElement>(selector: string, words?: html.Words, within = inReach()) {
  return html.findOne(parsed(within), selector, words) as unknown as Found
}

export const button = (name: html.Words, within?: Element) => find<HTMLButtonElement>('button', name, within)
export const field = (label: html.Words) => find<HTMLInputElement>(fields, label)

export const nameOf = (element: Element): string => withoutIsolates(html.nameOf(parsed(element)))
export const descriptionOf = (element: Element): string => html.textNamedBy(parsed(element), 'aria-describedby')
export const focused = (): Element => document.activeElement ?? document.body

/** The names of the buttons, or of other elements, that are in reach. */
export function names(selector = 'button'): string[] {
  return html.findAll(parsed(inReach()), selector).map((element) => withoutIsolates(html.nameOf(element)))
}

/** The words of each element with this selector, also behind a dialog. */
export function texts(selector: string): string[] {
  return html.findAll(parsed(document.body), selector).map((element) => withoutIsolates(html.textOf(element)))
}

/** @throws Error if nothing has this selector, since no words would pass any check that some are absent */
export function text(selector = 'body > div'): string {
  const all = texts(selector)
  if (all.length === 0) throw new Error(`Nothing matches “${selector}”.`)
  return all.join(' ')
}

/** Clicks at once. `count` is 2 for the second half of a double click. */
export async function click(element: HTMLElement, count = 1): Promise<void> {
  const fold = element.closest('details:not([open])')
  if (fold && !element.matches('summary')) throw new Error(`“${nameOf(element)}” is folded away.`)

  const init = { bubbles: true, cancelable: true, detail: count }
  await pass(() => {
    element.dispatchEvent(new PointerEvent('pointerdown', init))
    if (element.dispatchEvent(new MouseEvent('mousedown', init))) element.focus()
    element.dispatchEvent(new PointerEvent('pointerup', init))
    element.dispatchEvent(new MouseEvent('click', init))
  })
}

/** Presses buttons one after the other, without haste: one that has just changed ignores presses for a second. */
export async function press(...buttonNames: html.Words[]): Promise<void> {
  for (const name of buttonNames) {
    await wait(1_100)
    await click(button(name))
  }
}

export const unfold = (words: html.Words): Promise<void> => click(find('summary', words))

function setValue(control: Element, value: string): void {
  // Past the setter by which React tells a script's changes from a person's.
  Reflect.set(Object.getPrototypeOf(control), 'value', value, control)
  for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }))
}

/** Replaces a field's value, as by pasting. */
export async function fill(label: html.Words, value: string): Promise<void> {
  await pass(() => field(label).focus(), 0)
  await pass(() => setValue(field(label), value))
}

/** Sends a key to the focused element, and does what a browser would if no script prevents it. */
function strike(key: string, shiftKey = false): void {
  const target = focused() as HTMLInputElement
  const event = new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true })
  if (!target.dispatchEvent(event)) return

  if (key === 'Escape') dialog()?.close()
  if (key === 'Enter' && target.matches('input')) target.form?.requestSubmit()
  if (key.length === 1 && target.matches('input, textarea')) setValue(target, target.value + key)
}

export function pressKey(key: string, { shift = false } = {}): Promise<void> {
  return pass(() => strike(key, shift))
}

/** Types wherever the focus is. A line break is Enter. */
export async function type(keys: string): Promise<void> {
  for (const key of keys) await act(async () => strike(key === '\n' ? 'Enter' : key))
  await pass()
}

export async function send(label: html.Words, value: string): Promise<void> {
  await fill(label, value)
  await pressKey('Enter')
}
