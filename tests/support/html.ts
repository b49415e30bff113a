import type { Element, HTMLInputElement } from 'happy-dom'

// What a person finds in a page's HTML. Styles aren't loaded, so nothing here knows what only CSS hides.

/** Words to look for. A string matches any part, ignoring case, unless some element has exactly these words. */
export type Words = string | RegExp

const notRead = 'script, style, template, [hidden], dialog:not([open])'
const endsWord = /^(?:BR|BUTTON|D[DT]|DIV|H\d|LABEL|LEGEND|LI|OPTION|P|SUMMARY|T[DH])$/

/**
 * The words in an element, with single spaces. Those in a closed `<details>` count, since one press opens it. Those in a closed
 * `<dialog>` don't, even if it is a popover.
 */
export function textOf(element: Element): string {
  return rawTextOf(element).replace(/\s+/g, ' ').trim()
}

function rawTextOf(element: Element): string {
  const parts = [...element.childNodes].map((node) => {
    if (node.nodeType === node.TEXT_NODE) return node.textContent
    return node.nodeType === node.ELEMENT_NODE && !(node as Element).matches(notRead) ? rawTextOf(node as Element) : ''
  })
  return endsWord.test(element.tagName) ? ` ${parts.join('')} ` : parts.join('')
}

/** The words of the elements that an attribute such as `aria-describedby` names. */
export function textNamedBy(element: Element, attribute: string): string {
  const ids = element.getAttribute(attribute)?.split(' ') ?? []
  return ids
    .flatMap((id) => element.ownerDocument.getElementById(id) ?? [])
    .map(textOf)
    .join(' ')
}

/** What a screen reader calls an element. */
export function nameOf(element: Element): string {
  const label = (element as HTMLInputElement).labels?.[0]
  return textNamedBy(element, 'aria-labelledby') || element.getAttribute('aria-label') || textOf(label ?? element)
}

/** The elements in `scope` that aren't hidden and, if `words` are given, have them in their name. */
export function findAll<Found extends Element>(scope: Element, selector: string, words?: Words): Found[] {
  const shown = [...scope.querySelectorAll(selector)].filter((element) => !element.closest(notRead)) as Found[]
  if (words === undefined) return shown
  if (words instanceof RegExp) return shown.filter((element) => words.test(nameOf(element)))

  const exact = shown.filter((element) => nameOf(element) === words)
  return exact.length > 0
    ? exact
    : shown.filter((element) => nameOf(element).toLowerCase().includes(words.toLowerCase()))
}

/** @throws Error unless there is exactly one */
export function findOne<Found extends Element>(scope: Element, selector: string, words?: Words): Found {
  const [found, ...others] = findAll<Found>(scope, selector, words)
  if (found && others.length === 0) return found

  const all = findAll(scope, selector).map((element) => nameOf(element).slice(0, 80))
  throw new Error(`${found ? 'More than one' : 'None'} of “${selector}” is “${words}”. There are: ${all.join(' | ')}`)
}
