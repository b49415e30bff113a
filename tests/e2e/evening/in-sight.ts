import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import { button } from './people.ts'

// Playwright calls an element visible wherever it is on the page, and scrolls to it before a tap. People do neither.

/** Runs in the page. Whether one of the elements is wholly in the viewport, with no bar or sheet over it. */
function isOneInSight(elements: Element[]): boolean {
  return elements.some((element) => {
    const { top, bottom, left, width, height } = element.getBoundingClientRect()
    if (width <= 2 || height <= 2) return false

    const x = left + Math.min(width / 2, 30)
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(x, y)))
  })
}

export async function expectInSight(locator: Locator): Promise<void> {
  // A navigation ends an evaluation with an error.
  const look = () => locator.evaluateAll(isOneInSight).catch(String)
  const message = `${locator} is in sight on ${locator.page().url()}`
  await expect.poll(look, { message, intervals: [50, 100, 200] }).toBe(true)
}

export function expectToSee(device: Page, words: string | RegExp): Promise<void> {
  return expectInSight(device.getByText(words))
}

/** Taps a button or link, which must be in sight. */
export async function tap(within: Page | Locator, name: string | RegExp): Promise<void> {
  await expectInSight(button(within, name))
  await button(within, name).tap()
}

/** Taps a field, which must be in sight, and types. */
export async function typeInto(field: Locator, text: string): Promise<void> {
  await expectInSight(field)
  await field.tap()
  await field.page().keyboard.insertText(text)
}

/** Runs in the page. The element's text as far as its box shows it. */
function uncutTextOf(element: Element): string {
  const box = element.getBoundingClientRect()
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
  const range = new Range()
  let shown = ''

  while (texts.nextNode())
    for (const [at, character] of (texts.currentNode.textContent ?? '').split('').entries()) {
      range.setStart(texts.currentNode, at)
      range.setEnd(texts.currentNode, at + 1)
      const { right, bottom } = range.getBoundingClientRect()
      if (right > box.right + 1 || bottom > box.bottom + 2) return shown
      shown += character
    }
  return shown
}

/** A line of the board's header must have these words before it is cut. */
export async function expectWholeInHeader(device: Page, words: string | RegExp): Promise<void> {
  const line = device.getByRole('banner').locator('p', { hasText: words }).filter({ visible: true })
  await expectInSight(line)
  expect(await line.evaluate(uncutTextOf)).toMatch(words)
}

/** With QUORUM_SCREENS=folder, keeps what this screen shows now, in both themes. */
export async function keepScreen(device: Page, name: string): Promise<void> {
  const folder = process.env.QUORUM_SCREENS
  if (!folder) return

  mkdirSync(folder, { recursive: true })
  for (const colorScheme of ['dark', 'light'] as const) {
    await device.emulateMedia({ colorScheme })
    await device.screenshot({ path: join(folder, `${name} ${colorScheme}.png`) })
  }
}
