import type { Element } from 'happy-dom'
import type { Words } from './html.ts'
import type { PlainPage } from './plain-page.ts'

/** Presses a button that asks a question in a popover, and answers yes. Returns the question's words. */
export async function confirmInPopover(page: PlainPage, name: Words, within?: Element): Promise<string> {
  const opener = page.find('button[aria-haspopup=dialog]', name, within)
  const question = opener.ownerDocument.getElementById(opener.getAttribute('popovertarget') ?? '') as Element
  question.setAttribute('open', '')
  const words = question.textContent

  await page.press(/./, question)
  return words
}
