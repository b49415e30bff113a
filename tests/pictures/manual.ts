import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Browser, Page } from '@playwright/test'
import { Client } from 'pg'
import sharp from 'sharp'
import { root } from '#lib/cli/command/data-folder'
import { paths } from '#lib/paths'
import type { ListedEvent } from '#tests/bench/site'
import { offersAndReport, whoIs } from '#tests/pictures/scenes'
import { enter } from '#tests/pictures/shoot'
import type { PictureSite } from '#tests/pictures/site'
import { visit } from '#tests/pictures/state'
import type { OwnSite } from '#tests/support/sites/own-site'

const folder = join(root, 'docs', 'pictures')
const width = 1200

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
  await mkdir(folder, { recursive: true })
  const context = await enter(browser, site.url, 'organizer')
  const page = await context.newPage()
  await page.setViewportSize({ width, height: 1400 })
  const taken: string[] = []

  await visit(page, paths.organizeEventCopy(next.id))
  taken.push(await shoot(page, 'event-form', 780))

  await visit(page, paths.organizeGuests(next.id))
  taken.push(await shoot(page, 'guests', 700))

  await visit(page, paths.organizeNotes(last.id))
  await page.locator('.cm-editor').waitFor()
  taken.push(await shoot(page, 'notes-editor', 700))

  await visit(page, paths.organizeImport())
  await page
    .getByLabel('Upload a file')
    .and(page.locator(':enabled'))
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    )
  await page.getByRole('heading', { name: /^We found/ }).waitFor()
  taken.push(await shoot(page, 'import', 620))

  await visit(page, paths.resources())
  taken.push(await shoot(page, 'library', 700))

  await visit(page, paths.welcome())
  taken.push(await shoot(page, 'community', 700))

  await visit(page, paths.organizeAnnounce(next.id))
  taken.push(await shoot(page, 'invitation', 900))

  await visit(page, paths.search('that paper somebody mentioned in spring'))
  taken.push(await shoot(page, 'search', 620))

  const { topics } = (await (await page.request.get('/api/topics')).json()) as { topics: { url: string }[] }
  await visit(page, topics[0]?.url ?? '')
  taken.push(await shoot(page, 'topic', 700))

  await visit(page, paths.organizeImport())
  const exportFold = page.locator('details', { hasText: 'Download export' }).last()
  await exportFold.locator('summary').click()
  taken.push(await saveManualPicture('export', await exportFold.screenshot()))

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
    const erase = await shoot(page, 'erase', 700)

    await offersAndReport(db)
    await visit(page, paths.organizeOffers())
    const offers = await shoot(page, 'offers', 620)

    await visit(page, paths.organizeReports())
    return [erase, offers, await shoot(page, 'reports', 620)]
  } finally {
    await db.end()
    await database.stop()
  }
}

/** Takes the top of the page's content, without the site's header. */
async function shoot(page: Page, name: string, height: number): Promise<string> {
  const main = await page.locator('main').boundingBox()
  const picture = await page.screenshot({ clip: { x: 0, y: main?.y ?? 0, width, height } })
  return saveManualPicture(name, picture)
}

/** Saves a screenshot for the manual, and returns its file. A palette keeps it small. */
export async function saveManualPicture(name: string, picture: Buffer): Promise<string> {
  const path = join(folder, `${name}.png`)
  await sharp(picture).png({ palette: true, colors: 128, dither: 0 }).toFile(path)
  return path
}
