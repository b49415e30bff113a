import type { Browser, Page } from '@playwright/test'
import { Client } from 'pg'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import type { ListedEvent } from '#tests/bench/site'
import { narrow, savePicture, takeTop } from '#tests/pictures/save'
import { offersAndReport, whoIs } from '#tests/pictures/scenes'
import { enter } from '#tests/pictures/shoot'
import type { PictureSite } from '#tests/pictures/site'
import { visit } from '#tests/pictures/state'
import type { OwnSite } from '#tests/support/sites/own-site'

const files = {
  '2022-11-10.md': '# Coffee chat, November 10, 2022\n\n## Retries\n\n- Add jitter.\n\n![Our board](board.png)',
  '2022-12-08.md': '# Coffee chat, December 8, 2022\n\n## Clocks\n\n- Wall time can go backward.',
  'links.md': '- [Retries in practice](https://example.org/retries)\n- [A tour of clocks](https://example.org/clocks)',
}

/** Takes the pictures of the organizers' manual from a running site with the sample community. Returns their files. */
export async function takeManualPictures(browser: Browser, { site, next }: PictureSite): Promise<string[]> {
  const { events } = (await (await fetch(`${site.url}/api/events`)).json()) as { events: ListedEvent[] }
  const last = events.find((event) => event.hasNotes)
  if (!last) throw new Error('The sample community has no notes.')
  const context = await enter(browser, site.url, 'organizer')
  const page = await context.newPage()
  await page.setViewportSize({ width: 1200, height: 1400 })
  const taken: string[] = []

  await visit(page, paths.organizeEventCopy(next.id))
  taken.push(await takeTop(page, 'event-form', 780))

  await page.setViewportSize({ width: narrow, height: 1400 })
  taken.push(...(await takeEventPictures(page, next)))

  await visit(page, paths.organizeNotes(last.id))
  await page.locator('.cm-editor').waitFor()
  taken.push(await takeTop(page, 'notes-editor', 700))

  await visit(page, paths.organizeImport())
  await page
    .getByLabel('Upload a file')
    .and(page.locator(':enabled'))
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    )
  await page.getByRole('heading', { name: /^We found/ }).waitFor()
  taken.push(await takeTop(page, 'import', 700))

  await visit(page, paths.resources())
  taken.push(await takeTop(page, 'library', 655))

  await visit(page, paths.welcome())
  taken.push(await takeTop(page, 'community', 620))

  await visit(page, paths.search('that paper somebody mentioned in spring'))
  taken.push(await takeTop(page, 'search', 545))

  const { topics } = (await (await page.request.get('/api/topics')).json()) as { topics: { url: string }[] }
  await visit(page, topics[0]?.url ?? '')
  taken.push(await takeTop(page, 'topic', 460))

  await visit(page, paths.organizeImport())
  const exportFold = page.locator('details', { hasText: 'Download export' }).last()
  await exportFold.locator('summary').click()
  taken.push(await savePicture('export', await exportFold.screenshot()))

  taken.push(...(await takePeoplePictures(page, site)))

  await context.close()
  return taken
}

/** Adds offers and a report, which the sample lacks. This comes last, because other pages of Organize count them. */
async function takePeoplePictures(page: Page, site: OwnSite): Promise<string[]> {
  const database = await site.database()
  const db = new Client({ connectionString: database.url })
  await db.connect()

  try {
    await visit(page, paths.organizeErase(await whoIs(db, 'member')))
    const erase = await takeTop(page, 'erase', 560)

    await offersAndReport(db)
    await visit(page, paths.organizeOffers())
    const offers = await takeTop(page, 'offers', 430)

    await visit(page, paths.organizeReports())
    return [erase, offers, await takeTop(page, 'reports', 700)]
  } finally {
    await db.end()
    await database.stop()
  }
}

async function takeEventPictures(page: Page, { id, seriesId }: PictureSite['next']): Promise<string[]> {
  const taken: string[] = []

  for (const [name, address, height] of [
    ['organize', paths.organize(), 805],
    ['series', paths.organizeSeries(seriesId), 570],
    ['roles', paths.organizeModerators(id), 595],
    ['guests', paths.organizeGuests(id), 620],
    ['invitation', paths.organizeAnnounce(id), 1300],
  ] as const) {
    await visit(page, address)
    taken.push(await takeTop(page, name, height))
  }

  await visit(page, paths.organizeMessage(id, newId()))
  await page.getByLabel('Subject').fill('Bring a question on Thursday')
  const text = page.locator('textarea[name="markdown"]')
  await text.fill('We start on time. If you have a topic, add it to the board before we meet.')
  await text.blur()
  return [...taken, await takeTop(page, 'message', 1080)]
}
