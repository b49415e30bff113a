import { globSync } from 'node:fs'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep } from '#lib/cli/command/steps'
import { installWithApt } from '#tests/commands/testing/debian'
import { ensureProgram } from '../../../lib/programs/install.mjs'

/**
 * The path of libfaketime, which changes the date for programs. Installed from Debian's packages if possible; null if
 * unavailable.
 */
export async function findLibfaketime(): Promise<string | null> {
  if (!found()) await installWithApt(['faketime'])
  return found()
}

function found(): string | null {
  return globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')[0] ?? null
}

/** An environment in which a program and its children start at this date and time. */
export function fakeTimeEnv(library: string, moment: Date): Record<string, string> {
  // libfaketime counts from the machine's clock, which this process doesn't see under `--date`.
  const own = Number(process.env.FAKETIME ?? 0)
  const seconds = Math.round((moment.getTime() - Date.now()) / 1000) + own
  return {
    LD_PRELOAD: library,
    FAKETIME: `${seconds < 0 ? '-' : '+'}${Math.abs(seconds)}`,
    // The monotonic clock drives timeouts and intervals, and is never shown as a date.
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    // Without this, timed waits of threads end at once, and Chromium keeps every core busy.
    FAKETIME_FORCE_MONOTONIC_FIX: '0',
  }
}

/**
 * The environment for `npm test -- --date 2028-02-29`, optionally with a time: 2027-03-14T01:59:50-08:00.
 * @throws Refusal if the date is invalid or libfaketime is unavailable
 */
export async function fakeTimeEnvOfDate(date: string | undefined): Promise<Record<string, string>> {
  if (date === undefined) return {}
  const moment = new Date(/^\d{4}-\d\d-\d\d$/.test(date) ? `${date}T12:00:00Z` : date)
  if (Number.isNaN(moment.getTime())) throw new Refusal('Write the date like this: npm test -- --date 2028-02-29')
  const library = await findLibfaketime()
  if (!library) throw new Refusal('This needs Linux and libfaketime. Install the package "faketime".')

  // On another date, the certificate of its download may not be valid. A failure is reported when the database opens.
  await ensureProgram('postgresql').catch(() => {})

  printStep(`for the tests it is ${moment.toISOString()}`)
  return fakeTimeEnv(library, moment)
}
