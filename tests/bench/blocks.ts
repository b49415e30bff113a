import { paths } from '#lib/paths'
import type { Bench, Findings } from '#tests/bench/bench'
import { type Job, jobsOn } from '#tests/bench/block-jobs'
import type { Reading } from '#tests/bench/block-meter'
import { goals } from '#tests/bench/goals'
import { addMembers } from '#tests/bench/members'
import { inTurn, type Run } from '#tests/bench/numbers'
import { waitForRow } from '#tests/bench/poll'
import { nextMeeting, openSite, type Site } from '#tests/bench/site'
import { row } from '#tests/bench/table'
import { visitorOf } from '#tests/bench/visitor'
import { freePort } from '#tests/support/network/ports'

const pagesEachRound = 10

/** How long each ordinary job keeps the server from answering a vote, beside the time that a member's event page takes. */
export async function measureBlocks(bench: Bench): Promise<Findings> {
  const port = await freePort()
  const site = await openSite(bench, undefined, {
    settings: { BLOCK_METER_PORT: String(port) },
    nodeOptions: ['--import', new URL('block-meter.ts', import.meta.url).href],
  })
  const read = async () => (await (await fetch(`http://127.0.0.1:${port}`)).json()) as Reading

  const jobs = Object.entries(await jobsOn(site))
  const runs: Record<string, Run> = {
    page: await pageRun(site, read),
    ...Object.fromEntries(jobs.map(([name, job]) => [name, () => measure(site, job, read)])),
  }
  await inTurn(Math.min(bench.size.rounds, 2), runs)
  const found = await inTurn(bench.size.rounds, runs)

  const yardstick = found.page?.each ?? Number.NaN
  return {
    rows: jobs.map(([name]) =>
      row(`longest block, ${name}`, { ours: found[name]?.longest ?? Number.NaN, yardstick }, 'ms', goals.longestBlock),
    ),
    notes: [
      'Blocks: the most CPU time of the server’s main thread between two ticks of a timer, until the job and the background work ' +
        'that it queued are done. The yardstick is that thread’s whole CPU time for one event page of a member. Medians of ' +
        `${bench.size.rounds} rounds after a warm-up, with the sample. No picture comes from a cache.`,
    ],
  }
}

async function pageRun(site: Site, read: () => Promise<Reading>): Promise<Run> {
  const { id, slug } = await nextMeeting(site)
  const [cookie] = await addMembers(site, id, 1)

  return async () => {
    await read()
    for (let count = 0; count < pagesEachRound; count++) await visitorOf(site, cookie).get(paths.event(slug))
    return { each: (await read()).total / pagesEachRound }
  }
}

async function measure(site: Site, prepare: Job, read: () => Promise<Reading>): Promise<Reading> {
  const run = await prepare()
  await waitForQueue(site)

  await read()
  await run()
  await waitForQueue(site)
  return read()
}

function waitForQueue(site: Site): Promise<void> {
  const due = 'SELECT FROM graphile_worker.jobs WHERE run_at <= now() AND attempts < max_attempts'
  return waitForRow(site, `SELECT WHERE NOT EXISTS (${due})`)
}
