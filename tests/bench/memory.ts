import { setTimeout as wait } from 'node:timers/promises'
import { paths } from '#lib/paths'
import type { Bench, Findings } from '#tests/bench/bench'
import { release } from '#tests/bench/clone'
import { addMeetingsAhead, withDatabase } from '#tests/bench/community'
import { type Goal, goals } from '#tests/bench/goals'
import { addMembers, addOrganizer } from '#tests/bench/members'
import { type Figures, mediansOf, pairOf } from '#tests/bench/numbers'
import { photoAsCover } from '#tests/bench/photo'
import { openRelease, releaseNote } from '#tests/bench/release'
import { listEvents, meetingWithNotes, nextMeeting, openSite, type Site } from '#tests/bench/site'
import { blow, openOurs } from '#tests/bench/storm'
import { row } from '#tests/bench/table'
import { type Visitor, visitorOf } from '#tests/bench/visitor'
import { momentsOf } from '#tests/bench/votes'

const previews = 13
const atOnce = 6

/** The memory of new sites after an evening's use and after a rest, beside the earlier release's. */
export async function measureMemory(bench: Bench): Promise<Findings> {
  const { rounds, restSeconds, voters } = bench.size
  const ours: Promise<Figures>[] = []
  const theirs: Promise<Figures>[] = []
  let old: Site | null = null

  // Each site rests while the next ones are used.
  for (let round = 0; round < Math.min(rounds, 3); round++) {
    ours.push((await visitAndRest(bench, await openSite(bench))).figures)
    old = await openRelease(bench)
    if (old) theirs.push((await visitAndRest(bench, old)).figures)
  }

  const found = [mediansOf(await Promise.all(ours)), mediansOf(await Promise.all(theirs))] as const
  const line = (what: string, figure: string, unit: string, goal?: Goal) =>
    row(`${what}; ${release.name}`, pairOf(figure, ...found), unit, goal)
  return {
    rows: [
      line('memory of a new site', 'atStart', 'MB'),
      line('memory after use', 'afterUse', 'MB', goals.memoryBesideRelease),
      line(`memory ${restSeconds} s later`, 'afterRest', 'MB', goals.memoryBesideRelease),
      line('CPU of a page, on first visits', 'firstPage', 'ms', goals.pageCpu),
      line('CPU of a voter’s page', 'page', 'ms', goals.pageCpu),
      line('click to every screen, p50', 'p50', 'ms', goals.besideRelease),
    ],
    notes: [
      'Memory: Pss_Anon and Pss_Shmem of the server and all of its PostgreSQL. Use: the organizer and a visitor open every main ' +
        `page, ${previews} link previews are drawn, a photo of 12 megapixels is uploaded, and ${voters} people load an event’s page ` +
        `and its board, and vote. CPU is the server’s. Medians of ${ours.length} new sites. ${releaseNote(old)}`,
    ],
  }
}

/** Resolves after the use. `figures` resolves after the rest. */
async function visitAndRest(bench: Bench, site: Site): Promise<{ figures: Promise<Figures> }> {
  const { voters, restSeconds } = bench.size
  const organizer = visitorOf(site, await addOrganizer(site))
  const next = await nextMeeting(site)
  const atStart = await site.ownMb()

  const firstPage = await cpuOfEach(site, await mainPages(site, organizer))
  for (const path of await previewPaths(site)) await visitorOf(site).get(path)
  await organizer.post(`/api/organize/events/${next.id}/cover`, await photoAsCover())

  const members = (await addMembers(site, next.id, voters)).map((cookie) => visitorOf(site, cookie))
  const arrivals = [paths.event(next.slug), paths.board(next.slug)]
  const page = await cpuOfEach(
    site,
    members.flatMap((member) => arrivals.map((path) => () => member.get(path))),
  )
  const [boardId = ''] = await withDatabase(site.databaseUrl, (client) => addMeetingsAhead(client, 1))
  const votes = await blow(bench, voters, await openOurs(bench, site, boardId, voters), momentsOf(voters))

  const afterUse = await site.ownMb()
  const rest = wait(restSeconds * 1_000).then(site.ownMb)
  return { figures: rest.then((afterRest) => ({ ...votes, atStart, firstPage, page, afterUse, afterRest })) }
}

type Visit = () => Promise<unknown>

/** Makes these visits, a few at once. Returns the server's CPU time for each, in ms. */
async function cpuOfEach(site: Site, visits: readonly Visit[]): Promise<number> {
  const waiting = [...visits]
  const visitAll = async () => {
    for (let visit = waiting.shift(); visit; visit = waiting.shift()) await visit()
  }

  const before = await site.cpuSeconds()
  await Promise.all(Array.from({ length: atOnce }, visitAll))
  return (((await site.cpuSeconds()) - before) / visits.length) * 1_000
}

async function mainPages(site: Site, organizer: Visitor): Promise<Visit[]> {
  const [{ id, slug }, noted] = [await nextMeeting(site), await meetingWithNotes(site)]
  const forEveryone = [
    ...[paths.home, paths.about, paths.events, paths.allNotes, paths.resources, paths.tags, paths.getInvolved].map(
      (of) => of(),
    ),
    ...[paths.conduct, paths.privacy, paths.help, paths.practiceBoard, paths.embed, paths.atomFeed, paths.calendar].map(
      (of) => of(),
    ),
    ...[paths.event, paths.board, paths.wallScreen].map((of) => of(slug)),
    ...[paths.notes(noted.slug), paths.board(noted.slug), paths.search('retries'), paths.help('board')],
  ]
  const forOrganizers = [
    ...[paths.organize, paths.organizeEvents, paths.organizeNewEvent, paths.organizeNewSeries, paths.settings].map(
      (of) => of(),
    ),
    ...[paths.organizePeople, paths.organizeLibrary, paths.organizeSettings, paths.organizeMail].map((of) => of()),
    ...[paths.organizeOffers, paths.organizeImport, paths.organizeAudit, paths.organizeIntegrations].map((of) => of()),
    ...[paths.organizeEvent, paths.organizeGuests, paths.organizeDoor, paths.organizeModerators].map((of) => of(id)),
    ...[paths.organizeMessages, paths.organizeEdit, paths.organizeAnnounce].map((of) => of(id)),
    paths.organizeNotes(noted.id),
  ]

  return [
    ...[...forEveryone, ...forOrganizers].map((path) => () => organizer.get(path)),
    ...forEveryone.map((path) => () => visitorOf(site).get(path)),
  ]
}

async function previewPaths(site: Site): Promise<string[]> {
  const ofEvents = (await listEvents(site)).map(({ slug, hasNotes }) =>
    hasNotes ? paths.notesPicture(slug) : paths.eventPicture(slug),
  )
  return [paths.picture(), ...ofEvents].slice(0, previews)
}
