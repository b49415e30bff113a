import type { Element } from 'happy-dom'
import type { PlainPage } from './plain-page.ts'

/** Whether a closed fold hides this element. */
export const isFolded = (element: Element): boolean => element.closest('details:not([open])') !== null

/** Where the links with this name lead. A page may have one for phones, and one for wide windows. */
export function hrefOf(page: PlainPage, name: string): string {
  const [href, ...others] = new Set(page.findAll('a[href]', name).map((link) => link.getAttribute('href')))
  if (!href || others.length > 0) throw new Error(`The links “${name}” lead to: ${[href, ...others].join(', ')}`)
  return href
}

/** The HTML of the email that the page previews. */
export const previewOf = (page: PlainPage): string => page.find('iframe').getAttribute('srcdoc') ?? ''

/** Presses a switch, and returns whether it is on afterwards. */
export async function flip(page: PlainPage, name: string): Promise<boolean> {
  await page.press(name)
  return isOn(page, name)
}

export const isOn = (page: PlainPage, name: string): boolean =>
  page.find('[role=switch]', name).getAttribute('aria-checked') === 'true'
