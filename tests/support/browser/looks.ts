import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import type axe from 'axe-core'

const wcag = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

/** `axe.source` is the same program with long names and comments: twice as much to read for every page. */
const content = readFileSync('node_modules/axe-core/axe.min.js', 'utf8')

/** The pages whose next documents bring axe along, which the browser then compiles only once. */
const equipped = new WeakSet<Page>()

async function bringAxe(page: Page): Promise<void> {
  if (!equipped.has(page)) await page.addInitScript({ content })
  equipped.add(page)
  for (const frame of page.frames()) if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(content)
}

/**
 * The accessibility issues that axe finds on a page, one per line: WCAG 2.2 A and AA and best practices, or only these
 * rules. `within` is a selector of the part to look at, `except` of parts in it to leave out. Ends transitions first: a
 * message that fades has little contrast.
 */
export async function axeFindings(
  page: Page,
  rules?: string[],
  within = 'html',
  except: readonly string[] = [],
): Promise<string[]> {
  // A page's first text can be visible while the rest is still on its way.
  await page.waitForLoadState()
  // When Next changes the page without a load, the new title can come after the new content.
  if ((await page.title()) === '')
    await page.waitForFunction(() => document.title !== '' || !document.querySelector('next-route-announcer'))
  await bringAxe(page)
  const runOnly = rules ? { type: 'rule' as const, values: rules } : { type: 'tag' as const, values: wcag }
  return page.evaluate(
    async ({ context, options }) => {
      for (const animation of document.getAnimations())
        if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish()
      // A toast may begin to fade while axe looks.
      for (const toast of document.querySelectorAll<HTMLElement>('.toast:not([data-limited])'))
        toast.style.opacity = '1'
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(context, options)
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(({ html, any, all, none }) => {
          const why = [...any, ...all, ...none].map(({ message }) => message).join('; ')
          return `${id}: ${html.slice(0, 200)} (${why.slice(0, 300)})`
        }),
      )
    },
    {
      context: { include: [within], exclude: [...except] },
      options: { runOnly, resultTypes: ['violations' as const], selectors: false },
    },
  )
}

const headerAndFooter = ['.site-header', '.site-footer']

/** What axe finds outside the header and the footer, which a form or a press doesn't change. */
export function contentFindings(page: Page): Promise<string[]> {
  return axeFindings(page, undefined, 'html', headerAndFooter)
}

/**
 * Focuses every focusable element as the keyboard would, and returns the issues: no visible outline, or covered by a fixed
 * element (WCAG 2.4.7, 2.4.11). Leaves out the parts with the selectors `except`.
 */
export async function focusFindings(page: Page, except: readonly string[] = []): Promise<string[]> {
  return page.evaluate((left) => {
    const stops = 'a[href], button, input:not([type=hidden]), select, textarea, summary, [tabindex="0"]'
    const wrong: string[] = []
    for (const element of document.querySelectorAll<HTMLElement>(stops)) {
      if (element.tabIndex < 0 || !element.checkVisibility({ visibilityProperty: true })) continue
      if (left.some((part) => element.closest(part))) continue
      element.focus({ focusVisible: true } as FocusOptions)
      if (document.activeElement !== element) continue
      const name = element.outerHTML.slice(0, 120)
      // The editor's text scrolls inside a frame, which has the outline.
      const { outlineStyle, outlineWidth } = getComputedStyle(element.closest('.cm-editor') ?? element)
      if (outlineStyle === 'none' || Number.parseFloat(outlineWidth) < 2) wrong.push(`no outline: ${name}`)
      const within = (from: number, to: number, most: number, part: number) =>
        Math.max(0, from) + (Math.min(most, to) - Math.max(0, from)) * part
      const seen = [...element.getClientRects()].some((box) =>
        [0.1, 0.5, 0.9].some((x) =>
          [0.1, 0.5, 0.9].some((y) => {
            const at = [
              within(box.left, box.right, innerWidth, x),
              within(box.top, box.bottom, innerHeight, y),
            ] as const
            const top = document.elementFromPoint(...at)
            return top !== null && (element.contains(top) || top.contains(element))
          }),
        ),
      )
      if (!seen) wrong.push(`covered: ${name}`)
    }
    return wrong
  }, except)
}

/**
 * The HTML of the header and the footer by selector. They are the same on many pages, so looking at them once is enough.
 * Empty if something of the page's own floats, which may cover them.
 */
async function sharedParts(page: Page): Promise<[selector: string, html: string][]> {
  return page.evaluate((selectors) => {
    const own = [...document.querySelectorAll('main, main *')]
    if (own.some((element) => getComputedStyle(element).position === 'fixed')) return []
    return selectors.flatMap((selector): [string, string][] => {
      const part = document.querySelector(selector)
      return part ? [[selector, part.outerHTML]] : []
    })
  }, headerAndFooter)
}

/** Returns a function that gives the selectors of a page's header and footer, if an earlier page had the same. */
export function trackRepeatedParts(): (page: Page) => Promise<string[]> {
  const seen = new Set<string>()

  return async (page) => {
    const parts = await sharedParts(page)
    const repeated = parts.filter(([, html]) => seen.has(html)).map(([selector]) => selector)
    for (const [, html] of parts) seen.add(html)
    return repeated
  }
}

/** Issues with increased text spacing (WCAG 1.4.12): the page scrolls sideways, or a button or link is cut off. */
export async function spacingFindings(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(
      '* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }',
    )
    document.adoptedStyleSheets.push(sheet)
    const wrong: string[] = []
    const { scrollWidth, clientWidth } = document.documentElement
    if (scrollWidth > clientWidth) wrong.push(`spaced text scrolls sideways by ${scrollWidth - clientWidth} px`)
    for (const element of document.querySelectorAll<HTMLElement>('button, a, summary, label')) {
      if (element.clientWidth <= 1 || !element.checkVisibility() || getComputedStyle(element).overflowX === 'visible')
        continue
      if (element.scrollWidth > element.clientWidth + 1) wrong.push(`cut: ${element.outerHTML.slice(0, 160)}`)
    }
    document.adoptedStyleSheets.pop()
    return wrong
  })
}

/**
 * Text with too little contrast to its background, as rendered, such as colors that did not change with the color scheme.
 * Checks only text on a plain background; axe covers the rest.
 */
export async function unreadable(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const canvas = document.createElement('canvas')
    canvas.width = canvas.height = 1
    const pen = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D
    const known = new Map<string, [number, number]>()
    /** Relative luminance and opacity. */
    const read = (colour: string): [number, number] => {
      const before = known.get(colour)
      if (before) return before
      pen.clearRect(0, 0, 1, 1)
      pen.fillStyle = colour
      pen.fillRect(0, 0, 1, 1)
      const [r = 0, g = 0, b = 0, a = 0] = pen.getImageData(0, 0, 1, 1).data
      const part = (value: number) => (value <= 10 ? value / 3294 : ((value / 255 + 0.055) / 1.055) ** 2.4)
      const seen: [number, number] = [0.2126 * part(r) + 0.7152 * part(g) + 0.0722 * part(b), a / 255]
      known.set(colour, seen)
      return seen
    }
    const groundOf = (element: Element | null): number => {
      for (let at = element; at; at = at.parentElement) {
        const [luminance, opacity] = read(getComputedStyle(at).backgroundColor)
        if (opacity === 1) return luminance
      }
      return 1
    }
    const wrong: string[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement
      if (!node.textContent?.trim() || !element?.checkVisibility() || element.closest('svg, option, .sr-only')) continue
      const [ink, ground] = [read(getComputedStyle(element).color)[0], groundOf(element)]
      const contrast = (Math.max(ink, ground) + 0.05) / (Math.min(ink, ground) + 0.05)
      if (contrast < 3) wrong.push(`${contrast.toFixed(1)}: ${element.outerHTML.slice(0, 120)}`)
    }
    return wrong
  })
}

/** How far a page scrolls sideways, which it should not. */
export async function sidewaysFindings(page: Page): Promise<string[]> {
  const { scrollWidth, clientWidth } = await page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement
    return { scrollWidth, clientWidth }
  })
  return scrollWidth > clientWidth ? [`scrolls sideways by ${scrollWidth - clientWidth} px`] : []
}

/** The words on buttons and in menus that are broken over two lines, because their box is too narrow. */
export function brokenWordFindings(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('.button, nav a, th')].flatMap((control) => {
      const broken: string[] = []
      const texts = document.createTreeWalker(control, NodeFilter.SHOW_TEXT)
      for (let text = texts.nextNode(); text; text = texts.nextNode())
        for (const { 0: word, index } of (text.textContent ?? '').matchAll(/\p{sc=Latin}+/gu)) {
          const range = new Range()
          range.setStart(text, index)
          range.setEnd(text, index + word.length)
          const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)))
          if (lines.size > 1 && text.parentElement?.checkVisibility()) broken.push(`breaks the word “${word}”`)
        }
      return broken
    }),
  )
}

/** How many lines of text the element shows. Text that is cut off, or only for screen readers, doesn't count. */
export function shownLinesOf(locator: Locator): Promise<number> {
  return locator.evaluate((root) => {
    const middles: number[] = []
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    const range = new Range()

    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      range.selectNode(text)
      for (const { left, top, height } of range.getClientRects()) {
        const middle = top + height / 2
        const isShown = text.parentElement?.contains(document.elementFromPoint(left + 3, middle))
        if (isShown && middles.every((other) => Math.abs(other - middle) > height * 0.75)) middles.push(middle)
      }
    }
    return middles.length
  })
}
