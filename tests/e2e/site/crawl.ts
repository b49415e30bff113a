import { expect, type Page, type Response } from '@playwright/test'
import type { Visit } from '#tests/support/sites/pages'

// The site is crawled twice: in English and wide by every-page.spec.ts, and in the test language and narrow by
// languages.spec.ts. A new check of all pages joins one of the two.

/**
 * Opens a page, and waits for its scripts and its stream. This uses no locator, because the first one in each document loads
 * Playwright's selector engine. So the tab should be opted out with `dontWaitForScripts`.
 */
export async function openPage(page: Page, { address, live }: Visit): Promise<Response> {
  const answer = (await page.goto(address)) as Response
  expect(answer.status(), address).toBe(200)

  const signs = ['next-route-announcer', ...(live ? ['.connection.on'] : [])]
  const lacking = await page.evaluate(async (all) => {
    const lacking = () => all.filter((sign) => !document.querySelector(sign))
    for (const end = Date.now() + 60_000; lacking().length > 0 && Date.now() < end;)
      await new Promise((go) => setTimeout(go, 10))
    return lacking()
  }, signs)
  expect(lacking, address).toEqual([])
  return answer
}
