import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataFolderIdentityOf, root } from '#lib/cli/command/data-folder'
import { pidOf } from '#lib/cli/serve/running'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import type { Bench } from '#tests/bench/bench'
import { shellEnv } from '#tests/bench/clone'
import { cpuSeconds, cpuSecondsWithChildren, ownMb, peakMb } from '#tests/bench/cpu'
import { startProgram } from '#tests/bench/program'
import { isMonthly } from '#tests/support/community/meeting'
import { freePort } from '#tests/support/network/ports'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'
import { withAllocatorSettings } from '../../lib/cli/bootstrap/allocator-settings.mjs'
import { heapOptionsOf } from '../../lib/cli/bootstrap/heap-options.mjs'

/** A site with the sample community: the production build, with its own process and database. */
export type Site = {
  url: string
  port: number
  databaseUrl: string
  /** Whether it runs the earlier release instead of our code. */
  isRelease?: true
  /** The prefix of its cookies and the key that signs them. */
  identity: { instance: string; secret: string }
  /** CPU seconds of its process since the start, without the database. */
  cpuSeconds(): Promise<number>
  /** CPU seconds of its PostgreSQL since the start. */
  databaseCpuSeconds(): Promise<number>
  /** The most resident memory that its process has had, in MB. */
  peakMb(): Promise<number>
  /** The memory of its process and its PostgreSQL that can't be taken back without swap, in MB. */
  ownMb(): Promise<number>
  /** Stops the process and starts a new one on the same port. */
  restart(): Promise<void>
}

/**
 * Starts a site as `npm start` does. Its data is on the same disk as that of a real site, and is deleted at the end.
 * @param via - returns a different database URL for the site, such as that of a proxy
 * @param clone - runs `npm start` in this folder, which installs and builds it, instead of our build
 * @param settings - more environment variables
 * @param nodeOptions - more options for our build's Node
 */
export async function openSite(
  bench: Bench,
  via?: (databaseUrl: string) => Promise<string>,
  {
    clone,
    settings,
    nodeOptions = [],
  }: { clone?: string; settings?: Record<string, string>; nodeOptions?: string[] } = {},
): Promise<Site> {
  const { stops } = bench
  const folder = await stops.open(() => makeSiteFolder('bench-'), removeSiteFolder, 5_000)
  const openDatabase = () =>
    stops.open(
      () => startEmbeddedPostgres(folder),
      (opened) => opened.stop(),
      15_000,
    )
  // Unless it needs the address first, the site starts its database, so that a release's has that release's settings.
  const early = via && (await openDatabase())
  const port = await freePort()
  const outside = early ? { DATABASE_URL: await via(early.url), DIRECT_URL: early.url } : {}
  const identity = dataFolderIdentityOf(folder)
  const key = { NEXTAUTH_SECRET: identity.secret }
  const env = {
    ...(clone ? shellEnv() : withAllocatorSettings(process.env)),
    ...outside,
    ...key,
    ...settings,
    QUORUM_DATA: folder,
    PORT: String(port),
    LOG_LEVEL: 'warn',
    BACKUPS: 'off',
  }
  const command = clone
    ? ['npm', 'start']
    : [
        process.execPath,
        '--disable-warning=ExperimentalWarning',
        ...heapOptionsOf(env),
        ...nodeOptions,
        'lib/cli/start.ts',
      ]
  const start = () => startProgram(bench, command, { cwd: clone ?? root, env }, /Quorum is at/)
  let program = await start()
  const database = early ?? (await openDatabase())
  // With npm in between, the site's process is not the one that we started.
  const pid = () => pidOf(JSON.parse(readFileSync(join(folder, `site-${port}.json`), 'utf8')).signature)
  return {
    url: `http://127.0.0.1:${port}`,
    port,
    databaseUrl: database.url,
    identity,
    cpuSeconds: () => cpuSeconds(pid()),
    databaseCpuSeconds: () => cpuSecondsWithChildren(database.pid),
    peakMb: () => peakMb(pid()),
    ownMb: async () => (await ownMb(pid())) + (await ownMb(database.pid)),
    restart: async () => {
      await program.stop()
      program = await start()
    },
  }
}

/** The same page with a parameter that bypasses the page cache. */
export function uncached(path: string): string {
  return `${path}${path.includes('?') ? '&' : '?'}fresh`
}

/** An event as returned by `GET /api/events`. */
export type ListedEvent = {
  id: string
  slug: string
  title: string
  startsAt: string
  status: string
  hasNotes: boolean
}

/** All events, latest first. */
export async function listEvents(site: Site): Promise<ListedEvent[]> {
  const answer = await fetch(`${site.url}/api/events`)
  if (answer.status !== 200) throw new Error(`GET /api/events answered ${answer.status}.`)
  return ((await answer.json()) as { events: ListedEvent[] }).events
}

/** The sample's next monthly event. */
export async function nextMeeting(site: Site): Promise<ListedEvent> {
  const next = (await listEvents(site)).findLast(
    (event) => isMonthly(event.slug) && Date.parse(event.startsAt) > Date.now(),
  )
  if (!next) throw new Error('The sample community has no upcoming event.')
  return next
}

/** The first listed event that has notes. */
export async function meetingWithNotes(site: Site): Promise<ListedEvent> {
  const noted = (await listEvents(site)).find(({ hasNotes }) => hasNotes)
  if (!noted) throw new Error('The sample community has no notes.')

  return noted
}
