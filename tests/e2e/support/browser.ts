import { type BrowserContext, test as base, expect, type Page } from '@playwright/test'

/** Matches a page whose scripts have not taken over yet. Next adds the announcer once they have. */
const beforeHydration = (page: Page) => page.locator('html:has(script[src*="/_next/"]):not(:has(next-route-announcer))')

const waiting = new WeakSet<Page>()

/**
 * The `test` of all browser tests. Every page, also one that a test opens itself, waits for hydration: after a navigation
 * by the test, and before each action or assertion, which covers links and forms.
 */
export const test = base.extend({
  browser: [
    async ({ browser }, use) => {
      const newContext = browser.newContext.bind(browser)
      browser.newContext = async (options) => waitInNewPages(await claimPlatform(await newContext(options)))
      await use(browser)
    },
    { scope: 'worker' },
  ],
})

/** Skips the running test unless this machine has `what`. The run names that at its end. */
export function needs(what: string, present: unknown): asserts present {
  test.skip(!present, `needs ${what}`)
}

/** With QUORUM_E2E_PLATFORM=MacIntel, pages take the browser for a Mac's, and expect its shortcuts. */
async function claimPlatform(context: BrowserContext): Promise<BrowserContext> {
  const platform = process.env.QUORUM_E2E_PLATFORM
  if (platform)
    await context.addInitScript((value) => void Object.defineProperty(navigator, 'platform', { value }), platform)

  return context
}

function waitInNewPages(context: BrowserContext): BrowserContext {
  const newPage = context.newPage.bind(context)
  context.newPage = async () => {
    const page = await newPage()
    if (await page.evaluate(() => matchMedia('(scripting: enabled)').matches)) await waitForScripts(page)
    return page
  }
  return context
}

async function waitForScripts(page: Page): Promise<void> {
  waiting.add(page)
  // Playwright runs the handler, then waits until its locator matches nothing.
  await page.addLocatorHandler(beforeHydration(page), async () => {})
  for (const name of ['goto', 'reload', 'goBack', 'goForward'] as const) {
    const navigate = page[name].bind(page) as (...args: unknown[]) => ReturnType<Page['goto']>
    page[name] = async (...args: unknown[]) => {
      const response = await navigate(...args)
      if (waiting.has(page)) await hydrated(page)
      return response
    }
  }
}

/** Waits for hydration, for steps that the fixture doesn't cover, such as a key press after a form was sent. */
export function hydrated(page: Page): Promise<void> {
  return beforeHydration(page).waitFor({ state: 'detached' })
}

/** Opts a page out of waiting, for a test about the time before the scripts. */
export async function dontWaitForScripts(page: Page): Promise<void> {
  waiting.delete(page)
  await page.removeLocatorHandler(beforeHydration(page))
}

/** Opens a page whose scripts arrive only when the returned function is called. */
export async function openWithoutScriptsYet(page: Page, path: string): Promise<() => Promise<void>> {
  const scripts = Promise.withResolvers<void>()
  await dontWaitForScripts(page)
  await page.route('**/_next/**/*.js', (route) => scripts.promise.then(() => route.continue()))
  await page.goto(path, { waitUntil: 'commit' })
  return () => {
    scripts.resolve()
    return expect(page.locator('next-route-announcer')).toBeAttached()
  }
}
