import { expect, type Page } from '@playwright/test'

/** The focused element as a screen reader would name it, and whether its focus is visible. */
type Stop = { name: string; role: string; seen: boolean; byScript?: boolean; key: string }

/** Operates a page by keyboard alone, and checks that every focused element shows its focus. */
export function keyboard(page: Page) {
  const here = (): Promise<Stop> =>
    page.evaluate(() => {
      const element = document.activeElement
      if (!(element instanceof HTMLElement) || element === document.body)
        return { name: '', role: 'nothing', seen: true, key: '' }
      const labels = 'labels' in element ? [...((element as HTMLInputElement).labels ?? [])] : []
      const by = (element.getAttribute('aria-labelledby') ?? '').split(' ').map((id) => document.getElementById(id))
      const written = element instanceof HTMLInputElement ? '' : element.textContent
      const name =
        element.getAttribute('aria-label') ??
        [...labels, ...by]
          .map((label) => label?.textContent ?? '')
          .join(' ')
          .trim() ??
        ''
      // The editor's frame has its outline.
      const { outlineStyle, outlineWidth } = getComputedStyle(element.closest('.cm-editor') ?? element)
      // Not its place in the page, which changes as buttons come and go.
      const marked: HTMLElement & { stopKey?: string } = element
      marked.stopKey ??= String(Math.random())
      return {
        name: (name || (written ?? '')).replace(/\s+/g, ' ').trim(),
        role: element.getAttribute('role') ?? element.tagName.toLowerCase(),
        seen: outlineStyle !== 'none' && Number.parseFloat(outlineWidth) >= 2,
        byScript: element.getAttribute('tabindex') === '-1',
        key: marked.stopKey,
      }
    })

  /** Presses Tab until the element with this name has the focus. Gives up when the focus comes round. */
  async function to(name: string | RegExp, back = false): Promise<void> {
    const passed: string[] = []
    let first = ''
    for (;;) {
      await page.keyboard.press(back ? 'Shift+Tab' : 'Tab')
      const stop = await here()
      const arrived = typeof name === 'string' ? stop.name === name : name.test(stop.name)
      // Tab never lands on tabindex="-1". A script moves the focus there when the focused element disappears.
      if (arrived || !stop.byScript)
        expect(stop.seen, `the focus on ${stop.role} "${stop.name}" can be seen`).toBe(true)
      if (arrived) return
      passed.push(stop.name)
      // Between the last element and the first, the page itself has the focus.
      first ||= stop.key
      if (passed.length > 150 || (passed.length > 3 && stop.key === first))
        throw new Error(`Tab did not reach ${name}. Focused: ${passed.join(' | ')}`)
    }
  }

  /** A question ignores presses at first, as long as its animation `early-press` waits. */
  async function untilQuestionTakesPresses(): Promise<void> {
    const isEarly = () =>
      document.getAnimations().some((one) => one instanceof CSSAnimation && one.animationName === 'early-press')
    await expect.poll(() => page.evaluate(isEarly)).toBe(false)
  }

  return {
    here,
    to,
    press: (key: string) => page.keyboard.press(key),
    /** Tabs to a field and replaces its value. */
    async write(name: string | RegExp, text: string): Promise<void> {
      await to(name)
      await page.keyboard.press('ControlOrMeta+a')
      await page.keyboard.type(text)
    },
    /** Tabs to a button or link and presses it. */
    async use(name: string | RegExp, key: 'Enter' | 'Space' = 'Enter'): Promise<void> {
      await to(name)
      await untilQuestionTakesPresses()
      await page.keyboard.press(key)
    },
    /** Waits until this element has the focus, without a key press: where an action should move it. */
    async left(name: string | RegExp): Promise<void> {
      const fits = async () => {
        const stop = await here()
        return typeof name === 'string' ? stop.name === name : name.test(stop.name)
      }
      await expect.poll(fits, { message: `the focus is left on ${name}` }).toBe(true)
    },
  }
}
