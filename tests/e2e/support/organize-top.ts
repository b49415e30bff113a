import type { Page } from '@playwright/test'

export type Top = Awaited<ReturnType<typeof measureTop>>

/** Measures what stands above the content of a page in Organize. */
export function measureTop(page: Page) {
  return page.evaluate(() => {
    const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect()
    const wordsBox = (element: Element) => {
      const range = document.createRange()
      range.selectNode([...element.childNodes].find((node) => node.nodeType === Node.TEXT_NODE) ?? element)
      return range.getBoundingClientRect()
    }
    const links = [...document.querySelectorAll('.tabs a, .organize-bar > .event-links a')]
    const shown = links
      .filter((link) => link.checkVisibility())
      .map((link) => ({ isTab: link.matches('.tabs a'), box: link.getBoundingClientRect(), words: wordsBox(link) }))
    const gaps = shown.flatMap((one) =>
      shown
        .filter(({ box }) => box.top === one.box.top && box.left > one.box.left)
        .map(({ words }) => words.left - one.words.right),
    )
    const header = document.querySelector('.event-header')

    return {
      bar: Number(boxOf('.organize-bar')?.height),
      notices: Number(boxOf('main')?.top) - Number(boxOf('.organize-bar')?.bottom),
      rows: new Set(shown.filter(({ isTab }) => isTab).map(({ box }) => box.top)).size,
      title: Number(boxOf('h1')?.top),
      lowestTab: Math.min(...shown.map(({ box }) => box.height)),
      smallestGap: Math.min(...gaps),
      outside: shown.filter(({ box }) => box.left < 0 || box.right > innerWidth).length,
      hidden: links.length - shown.length,
      search: boxOf('.toolbar input[type=search]')?.width ?? Number.POSITIVE_INFINITY,
      hasPublicFrame: document.querySelector('.site-header, .site-footer') !== null,
      event: header && {
        header: JSON.stringify([header.textContent, boxOf('h1'), boxOf('.tabs')]),
        content: Number(boxOf('main > :last-child')?.top),
        firstGuest: boxOf('.toolbar ~ table tbody bdi')?.bottom ?? null,
      },
    }
  })
}

/** The window that the limits below are for. */
export const smallPhone = { width: 375, height: 664 }

const tabHeight = 44
const maxNotices = 30
const maxRowsOf = ({ event }: Top) => (event ? 1 : 2)

/** What is wrong with a page in any language. The room that too long words take in its notices and tabs doesn't count. */
export function layoutFaultsOf(top: Top): string[] {
  const { bar, notices, rows, title, lowestTab, outside, hidden, search, event } = top
  const surplus = Math.max(0, notices - maxNotices) + Math.max(0, rows - maxRowsOf(top)) * tabHeight

  // A missing element measures NaN, which the negated comparisons report too.
  return [
    top.hasPublicFrame && 'the public header or footer',
    !(bar <= 48) && `a bar of ${bar} px`,
    !(title - surplus <= 210) && `a title at ${title} px`,
    lowestTab < tabHeight && `a tab of ${lowestTab} px`,
    outside > 0 && 'a tab off the screen',
    search < 140 && `a search field of ${search} px`,
    hidden > 0 && `${hidden} hidden tabs`,
    event && !(event.content - surplus <= 240) && `content at ${event.content} px`,
  ].filter((fault) => typeof fault === 'string')
}

/** Where the words of a real language take too much room. */
export function wordingFaultsOf(top: Top): string[] {
  const { notices, rows, smallestGap, event } = top

  return [
    !(notices <= maxNotices) && `notices of ${notices} px`,
    rows > maxRowsOf(top) && `${rows} rows of tabs`,
    smallestGap < 11.99 && `tabs ${smallestGap} px apart`,
    event?.firstGuest && event.firstGuest > 400 && `a first guest’s name that ends at ${event.firstGuest} px`,
  ].filter((fault) => typeof fault === 'string')
}
