import { type BrowserContextOptions, type Page, request } from '@playwright/test'
import { findLibfaketime } from '#tests/commands/testing/clock'
import { test as browserTest, needs } from '#tests/e2e/support/browser'
import { phone } from '#tests/e2e/support/screen'
import { Clock } from '#tests/support/sites/clock'
import { OwnSite } from '#tests/support/sites/own-site'
import { copySample } from '#tests/support/sites/seeded-folder'
import { BoardByApi } from './by-api.ts'
import { removeCommunity, secondThursdayOf, year } from './community.ts'
import { type Someone, someone, type WithLaptop, type WithPhone } from './people.ts'

type SiteWithClock = { site: OwnSite; clock: Clock }

/** A site without a community, its clock, and people whose browsers follow that clock. No two devices share cookies. */
export type Evening = SiteWithClock & {
  aPhone(): Promise<Page>
  aLaptop(): Promise<Page>
  withPhone(name: string): Promise<WithPhone>
  withLaptop(name: string): Promise<WithLaptop>
  withoutScreen(name: string): Promise<Someone>
  boardByApi(person: Someone, eventId: string): BoardByApi
}

/** A time on the day of February's event. */
export const tonight = (time: string): Date => new Date(`${secondThursdayOf('02')}T${time}Z`)

/** The `test` of the evenings. Each begins on January 2. Those of a worker take turns on one site, which saves its start. */
export const test = browserTest.extend<{ evening: Evening }, { siteWithClock: SiteWithClock | null }>({
  timezoneId: 'UTC',
  locale: 'en-US',

  siteWithClock: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads what a fixture needs from this pattern
    async ({}, use) => {
      const libfaketime = await findLibfaketime()
      if (!libfaketime) return use(null)

      const site = await OwnSite.prepare('evening')
      const clock = new Clock(site, libfaketime)
      try {
        await copySample(site.folder)
        await clock.startDay(new Date())
        await use({ site, clock })
      } finally {
        await site.remove()
        clock.remove()
      }
    },
    { scope: 'worker' },
  ],

  evening: async ({ browser, siteWithClock }, use) => {
    needs('the package faketime', siteWithClock)
    const { site, clock } = siteWithClock
    const baseURL = site.url
    await using opened = new AsyncDisposableStack()

    async function aDevice(options: BrowserContextOptions): Promise<Page> {
      const context = opened.use(await browser.newContext({ baseURL, reducedMotion: 'reduce', ...options }))
      await clock.add(context)
      return context.newPage()
    }
    const aPhone = () => aDevice({ viewport: phone, isMobile: true, hasTouch: true })
    const aLaptop = () => aDevice({ viewport: { width: 1366, height: 768 } })

    await removeCommunity(site)
    await clock.jumpTo(new Date(`${year}-01-02T12:00Z`))
    await use({
      site,
      clock,
      aPhone,
      aLaptop,
      withPhone: (name) => aPhone().then((phone) => ({ ...someone(name, phone.request), phone })),
      withLaptop: (name) => aLaptop().then((laptop) => ({ ...someone(name, laptop.request), laptop })),
      withoutScreen: async (name) => someone(name, opened.use(await request.newContext({ baseURL }))),
      boardByApi: (person, eventId) => opened.use(new BoardByApi(person, baseURL, eventId)),
    })
  },
})
