import type { Locator, Page } from '@playwright/test'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'

/** What is left of a 390 x 844 screen between a browser's bars. */
export const phone = { width: 390, height: 664 }

export function button(within: Page | Locator, name: string | RegExp): Locator {
  return within.getByRole('button', { name, exact: true })
}

/** What axe finds on a page, and whether it scrolls sideways. */
export async function findings(page: Page): Promise<string[]> {
  return [...(await axeFindings(page)), ...(await sidewaysFindings(page))]
}
