import { setImmediate as nextTurn } from 'node:timers/promises'
import { attendanceCount } from '#domains/events/attendance/store'
import { calendarUidOf } from '#domains/events/calendar/queries'
import { listAllMeetings } from '#domains/notes/queries-list'
import { listLatestTopicsWithItems } from '#domains/resources/first-page'
import { listStartHere } from '#domains/resources/library/start-here'
import { findLinkTargets, resolveTreeLinks } from '#domains/resources/mentions/store'
import { readLogo, readSiteTexts } from '#domains/site/store'
import type { SiteView } from '#domains/site/view'
import { type FeedEvent, toCalendarFeed, toFeedBatch } from '#lib/calendar/ics'
import type { Tx } from '#lib/db/client'
import { linksIn } from '#lib/markdown/wiki'
import { paths } from '#lib/paths'
import { picturePathOf } from './schema.ts'
import { readPicture } from './store.ts'
import * as store from './store-public-content.ts'
import { type ExportFile, logoFileNameOf, streamFileFromBatches } from './view-export-files.ts'
import { internalPathOf, type PageLayout, picturesOf, renderPageHtml } from './view-html.ts'
import { markdownOf } from './view-markdown.ts'
import {
  type EventItem,
  eventPath,
  pagePath,
  type StaticPage,
  staticEventLists,
  staticEventPage,
  staticHomePage,
  staticLegalPages,
  staticLibraryLists,
  staticLibraryPage,
} from './view-static-pages.ts'
import { staticStylesheetOf } from './view-stylesheet.ts'

/** The files of a static site with what is published: for visitors, or on a site for members only, for members. */
export async function* publicFiles(tx: Tx, site: SiteView): AsyncGenerator<ExportFile> {
  const texts = await readSiteTexts(tx)
  const logo = await readLogo(tx)
  const events = await store.listPublicEventSummaries(tx)
  const eventLists = staticEventLists(events, await listAllMeetings(tx))
  const library = staticLibraryLists(
    await store.listPublishedPageSummaries(tx),
    await store.listResources(tx),
    await store.listTags(tx),
    { startHere: await listStartHere(tx), topics: await listLatestTopicsWithItems(tx) },
  )
  const layout: PageLayout = {
    name: site.name,
    logo: logo && logoFileNameOf(logo.type),
    smallPrint: staticLegalPages(texts),
  }
  const known = mapSitePathsToExportFiles(library, layout)
  const pictures = new Set<string>()

  async function* filesOf(written: StaticPage[]): AsyncGenerator<ExportFile> {
    const staticPages = await Array.fromAsync(written, (staticPage) => withResolvedLinks(tx, staticPage))
    const files = await mapLinksToExportFiles(tx, staticPages, known)
    for (const staticPage of staticPages) {
      for (const id of pictureIdsOf(staticPage)) pictures.add(id)
      yield { path: `${staticPage.path}.html`, content: renderPageHtml(staticPage, layout, files) }
      yield { path: `${staticPage.path}.md`, content: markdownOf(staticPage) }
    }
  }

  yield* filesOf([staticHomePage(site, texts, events), ...layout.smallPrint, ...eventLists, ...library])
  for await (const batch of store.listEvents(tx, 'published', attendanceCount))
    yield* filesOf(batch.map((event) => staticEventPage(event, site.hourCycle)))
  for await (const batch of store.listPages(tx, 'published')) yield* filesOf(batch.map(staticLibraryPage))
  yield { path: 'calendar.ics', content: streamCalendarFile(site.name, events) }
  yield { path: 'style.css', content: staticStylesheetOf(site.accent) }
  if (logo) yield { path: logoFileNameOf(logo.type), content: logo.bytes }
  for (const id of pictures) {
    const content = await readPicture(tx, id, 'large')
    if (content) yield { path: picturePathOf(id), content }
  }
}

function mapSitePathsToExportFiles(library: readonly StaticPage[], { smallPrint }: PageLayout): Map<string, string> {
  const resources = library.flatMap(({ path, sections }) =>
    sections
      .flatMap((section) => ('items' in section ? section.items : []))
      .flatMap(({ id }) => (id ? [[id, `${path}.html#${id}`] as const] : [])),
  )
  return new Map([
    [paths.home(), 'index.html'],
    [paths.about(), 'index.html'],
    [paths.events(), 'events.html'],
    [paths.allNotes(), 'events.html'],
    [paths.resources(), 'library.html'],
    [paths.calendar(), 'calendar.ics'],
    ...smallPrint.map(({ path }) => [`/${path}`, `${path}.html`] as const),
    ...resources,
  ])
}

async function withResolvedLinks(tx: Tx, staticPage: StaticPage): Promise<StaticPage> {
  const sections = await Array.fromAsync(staticPage.sections, async (section) => {
    if (!('text' in section)) return section
    return {
      ...section,
      text: { ...section.text, tree: await resolveTreeLinks(tx, section.text.tree, section.source) },
    }
  })
  return { ...staticPage, sections }
}

const textsOf = ({ sections }: StaticPage) => sections.flatMap((section) => ('text' in section ? section.text : []))

/** Maps each internal link in these pages to its exported file. Links to anything that isn't public are left out. */
async function mapLinksToExportFiles(
  tx: Tx,
  staticPages: readonly StaticPage[],
  known: ReadonlyMap<string, string>,
): Promise<Map<string, string>> {
  const links = staticPages.flatMap(textsOf).flatMap(({ tree }) => linksIn(tree))
  const places = [...new Set(links.flatMap((link) => internalPathOf(link) ?? []))]
  const targets = places.length > 0 ? await findLinkTargets(tx, places) : null
  const fileOf = (place: string) => {
    const target = targets?.get(place)
    if (!target || target.kind === 'resource') return known.get(target?.id ?? place)
    return `${target.kind === 'page' ? pagePath(target) : eventPath(target)}.html`
  }
  const files = new Map<string, string>()
  for (const place of places) {
    const file = fileOf(place)
    if (file) files.set(place, file)
  }
  return files
}

function pictureIdsOf(staticPage: StaticPage): string[] {
  const placed = staticPage.sections.flatMap((section) => ('pictures' in section ? section.pictures : []))
  const inLists = staticPage.sections.flatMap((section) =>
    'items' in section ? section.items.map(({ picture }) => picture) : [],
  )
  const inTexts = textsOf(staticPage).flatMap(({ tree }) => picturesOf(tree))
  return [staticPage.cover, ...placed, ...inLists, ...inTexts].flatMap((picture) => picture?.id ?? [])
}

/** Yields the iCalendar file. Events keep their UIDs. Omits the site's URL, since the export may outlive the site. */
function streamCalendarFile(name: string, events: readonly EventItem[]): AsyncGenerator<string> {
  async function* batches() {
    for (let at = 0; at < events.length; at += 100) yield nextTurn(events.slice(at, at + 100))
  }
  // The header comes from an empty batch, which must not have the zone that an empty calendar gets.
  const write = events.length > 0 ? toFeedBatch : toCalendarFeed
  return streamFileFromBatches(
    batches(),
    (some) => write(name, some.map(toCalendarFeedEvent), null),
    'END:VCALENDAR\r\n',
  )
}

function toCalendarFeedEvent(event: EventItem): FeedEvent {
  return {
    uid: calendarUidOf(event),
    sequence: event.sequence,
    title: event.title,
    description: '',
    location: event.place,
    url: null,
    startsAt: new Date(event.startsAt),
    endsAt: new Date(event.endsAt),
    day: event.startTime === null ? event.date : null,
    stampedAt: new Date(event.updatedAt),
    cancelled: event.status === 'cancelled',
    tentative: false,
  }
}
