import type { Page } from '@playwright/test'
import { findLibfaketime } from '#tests/commands/testing/clock'
import { test as browserTest, needs } from '#tests/e2e/support/browser'
import { Clock } from '#tests/support/sites/clock'
import { OwnSite } from '#tests/support/sites/own-site'
import { copySampleAt } from '#tests/support/sites/seeded-folder'
import { secondThursdayOf, year } from './community.ts'
import { aGuest, aLaptop, aPerson, aPhone, type Guest, type Person } from './people.ts'

/** A site of the test's own, its clock, and people whose browsers follow that clock. */
export type Evening = {
  site: OwnSite
  clock: Clock
  aGuest(name: string): Promise<Guest>
  aPerson(name: string): Promise<Person>
  aPhone(): Promise<Page>
  aLaptop(): Promise<Page>
}

/** A time on the day of February's event. */
export const tonight = (time: string): Date => new Date(`${secondThursdayOf('02')}T${time}Z`)

const usualStart = new Date(`${year}-01-02T12:00Z`)

/** The `test` of the evenings. Its site starts with the sample community, at `startsAt`. */
export const test = browserTest.extend<{ evening: Evening; startsAt: Date }>({
  timezoneId: 'UTC',
  locale: 'en-US',
  startsAt: [usualStart, { option: true }],

  evening: async ({ browser, startsAt }, use) => {
    const libfaketime = await findLibfaketime()
    needs('the package faketime', libfaketime)

    const site = await OwnSite.prepare('evening')
    const clock = new Clock(site, libfaketime)
    const setting = [browser, site.url, clock] as const

    try {
      // A copy only saves time if several sites start on its date.
      if (+startsAt === +usualStart) await copySampleAt(usualStart, libfaketime, site.folder)
      await clock.startDay(startsAt)
      await use({
        site,
        clock,
        aGuest: (name) => aGuest(name, ...setting),
        aPerson: (name) => aPerson(name, ...setting),
        aPhone: () => aPhone(...setting),
        aLaptop: () => aLaptop(...setting),
      })
    } finally {
      await Promise.all(browser.contexts().map((context) => context.close()))
      await site.remove()
      clock.remove()
    }
  },
})
