import { renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContext } from '@playwright/test'
import { fakeTimeEnv } from '#tests/commands/testing/clock'
import type { OwnSite } from '#tests/support/sites/own-site'

/** After a jump, the worker would go through the schedule of each skipped minute. After an error, it starts from the present. */
const refuseMissedSchedulesSql = `
  CREATE OR REPLACE FUNCTION refuse_missed_schedule() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'The clock has jumped past this schedule.';
  END $$;
  CREATE OR REPLACE TRIGGER refuse_missed_schedule BEFORE INSERT ON graphile_worker._private_jobs FOR EACH ROW
    WHEN (NEW.key LIKE 'schedule:%' AND NEW.run_at < now() - interval '3 hours') EXECUTE FUNCTION refuse_missed_schedule()`

/** The schedule would run these within five minutes. */
const runScheduledJobsSql = `SELECT graphile_worker.add_job('remind-guests'), graphile_worker.add_job('close-boards-left-open')`

/** One clock for a site, its database and the browsers. No stored time is changed. */
export class Clock {
  readonly #site: OwnSite
  readonly #libfaketime: string
  readonly #file: string
  readonly #browsers = new Set<BrowserContext>()
  #aheadMs = 0

  constructor(site: OwnSite, libfaketime: string) {
    this.#site = site
    this.#libfaketime = libfaketime
    // PostgreSQL may run under another account, which must be able to read it.
    this.#file = join(tmpdir(), `quorum-time-${site.port}`)
  }

  async add(browser: BrowserContext): Promise<void> {
    await browser.clock.install({ time: Date.now() + this.#aheadMs })
    this.#browsers.add(browser)
    browser.on('close', () => this.#browsers.delete(browser))
  }

  /** Starts the site at this moment, or restarts it. That takes seconds, so prefer `jumpTo` while it runs. */
  async startDay(moment: Date): Promise<void> {
    await this.#site.stop()
    this.#runSiteFrom(moment)
    await this.#site.start({
      ...fakeTimeEnv(this.#libfaketime, moment),
      FAKETIME: undefined,
      FAKETIME_TIMESTAMP_FILE: this.#file,
      FAKETIME_NO_CACHE: '1',
      FAKETIME_FMT: '%s',
    })
    await this.#site.rows(refuseMissedSchedulesSql)

    await this.#beginDay(moment)
  }

  /** Moves the running site to another day, and sends what is due there. No timer of an open page fires. */
  async jumpTo(moment: Date): Promise<void> {
    this.#runSiteFrom(moment)
    await this.#beginDay(moment)
  }

  /** Skips ahead within an evening. The timers of open pages fire. */
  async skipTo(moment: Date): Promise<void> {
    this.#runSiteFrom(moment)
    await this.#skipBrowsersTo(moment)
  }

  /** The same, but the site's clock then stands still, so that a busy machine misses no time limit. */
  async stopAt(moment: Date): Promise<void> {
    this.#write(String(+moment / 1000))
    await this.#skipBrowsersTo(moment)
  }

  remove(): void {
    rmSync(this.#file, { force: true })
  }

  async #beginDay(moment: Date): Promise<void> {
    this.#aheadMs = +moment - Date.now()
    await Promise.all([...this.#browsers].map(({ clock }) => clock.setSystemTime(moment)))
    await this.#site.rows(runScheduledJobsSql)
  }

  async #skipBrowsersTo(moment: Date): Promise<void> {
    const skippedMs = Math.max(0, +moment - Date.now() - this.#aheadMs)
    this.#aheadMs += skippedMs
    await Promise.all([...this.#browsers].map(({ clock }) => clock.fastForward(skippedMs)))
  }

  #runSiteFrom(moment: Date): void {
    this.#write(fakeTimeEnv(this.#libfaketime, moment).FAKETIME ?? '')
  }

  /** Replaces the file at once, since libfaketime reads it whenever a program asks for the time. */
  #write(setting: string): void {
    writeFileSync(`${this.#file}.new`, setting)
    renameSync(`${this.#file}.new`, this.#file)
  }
}
