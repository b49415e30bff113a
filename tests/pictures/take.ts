import { join } from 'node:path'
import { type APIRequestContext, type Browser, chromium, type Page } from '@playwright/test'
import { root } from '#lib/cli/command/data-folder'
import { newId } from '#lib/ids'
import { withDatabase } from '#tests/bench/community'
import { nextMeeting, type Site } from '#tests/bench/site'
import { saveManualPicture, takeManualPictures } from '#tests/pictures/manual'
import { chromiumArgs } from '#tests/support/chromium'

const folder = join(root, '.github', 'readme')

/** Takes the pictures of the README and the manual from a running site with the sample community. Returns their files. */
export async function takePictures(site: Site, executablePath: string): Promise<string[]> {
  const browser = await chromium.launch({ executablePath, args: chromiumArgs })
  try {
    const manual = await takeManualPictures(browser, site)
    const meeting = await nextMeeting(site)
    const address = `${site.url}/events/${meeting.slug}`
    const visitor = await newPage(browser)
    await visitor.goto(address)
    await visitor.getByText(/^Your time: /).waitFor()
    const event = await shoot(visitor, 'event.png')
    await visitor.goto(`${site.url}/notes`)
    await visitor.goto(site.url + (await visitor.locator('main a[href^="/notes/"]').first().getAttribute('href')))
    const notes = await shoot(visitor, 'notes.png')

    await moveToNow(site, meeting.id)
    const guests: Page[] = []
    for (const [at, name] of ['Ada', 'Barbara', 'Leslie', 'Nancy', 'Jim', 'Edsger'].entries())
      guests.push(await takeSeat(browser, site, meeting.id, `${address}/board`, name, at))
    const moderator = await newPage(browser)
    await beginDiscussion(moderator.request, site, meeting.id)
    for (const guest of guests.slice(1, 4)) await guest.getByRole('button', { name: 'Raise hand' }).click()
    await moderator.setViewportSize({ width: 1440, height: 860 })
    await moderator.goto(`${address}/board`)
    await moderator.getByText(`${guests.length + 1} here`).waitFor()
    const board = await shoot(moderator, 'board.png')

    await visitor.setViewportSize({ width: 1200, height: 675 })
    await visitor.goto(`${address}/board/screen`)
    const wall = await takeWallPicture(visitor, 'wall')
    const phone = await takePhonePicture(guests[0] as Page)

    await splitRoom(moderator.request, guests, site, meeting.id)
    await visitor.reload()
    await visitor.locator('.wall-tile').first().waitFor()
    const tables = await takeWallPicture(visitor, 'tables')

    return [...manual, event, notes, board, wall, phone, tables]
  } finally {
    await browser.close()
  }
}

async function newPage(browser: Browser): Promise<Page> {
  return browser.newPage({ viewport: { width: 1440, height: 1000 }, colorScheme: 'light', timezoneId: 'Europe/Berlin' })
}

async function shoot(page: Page, name: string): Promise<string> {
  const path = join(folder, name)
  await page.screenshot({ path })
  return path
}

/** Before its event, a board shows notices that no meeting has. */
async function moveToNow(site: Site, eventId: string): Promise<void> {
  const move = `UPDATE "Event" SET "startsAt" = now() - interval '10 minutes', "endsAt" = now() + interval '50 minutes',
    revision = revision + 1 WHERE id = $1`
  await withDatabase(site.databaseUrl, (client) => client.query(move, [eventId]))
}

/** Joins as a guest, votes and stays connected, so that the guest is shown as present. */
async function takeSeat(
  browser: Browser,
  site: Site,
  boardId: string,
  board: string,
  name: string,
  at: number,
): Promise<Page> {
  const guest = await newPage(browser)
  await post(guest.request, `${site.url}/api/boards/${boardId}/participants`, { id: newId(), name })
  const topics = await topicsOf(guest.request, site, boardId)
  for (const topic of [topics[at % 2], topics[2 + (at % 3)]])
    await send(guest.request, site, boardId, { type: 'vote', topicId: topic?.id })
  await guest.goto(board)
  return guest
}

/** Leaves out the wall's top, which has the random address of this site. */
async function takeWallPicture(wall: Page, name: string): Promise<string> {
  await wall.locator('.not-started').waitFor({ state: 'detached' })
  return saveManualPicture(name, await wall.screenshot({ clip: { x: 0, y: 88, width: 1200, height: 587 } }))
}

async function takePhonePicture(guest: Page): Promise<string> {
  await guest.setViewportSize({ width: 390, height: 720 })
  await guest.reload()
  await guest.locator('.connection.on').waitFor({ state: 'attached' })
  return saveManualPicture('phone', await guest.screenshot())
}

/** Seats the guests at three tables. The current topic goes on at table 1, and the others start one each. */
async function splitRoom(moderator: APIRequestContext, guests: Page[], site: Site, boardId: string): Promise<void> {
  await send(moderator, site, boardId, { type: 'set-tables', count: 3 })
  for (const [at, guest] of guests.entries())
    await send(guest.request, site, boardId, { type: 'sit', table: (at % 3) + 1 })

  const open = (await topicsOf(moderator, site, boardId)).filter(({ status }) => status === 'open')
  for (const table of [2, 3])
    await send(moderator, site, boardId, { type: 'start-topic', topicId: open[table - 2]?.id, table })
}

/** Starts the discussion as moderator: one current topic with its first notes. */
async function beginDiscussion(who: APIRequestContext, site: Site, boardId: string): Promise<void> {
  await post(who, `${site.url}/api/local/sign-in`, { role: 'organizer' })
  const topicId = (await topicsOf(who, site, boardId))[0]?.id
  await send(who, site, boardId, { type: 'set-phase', phase: 'discussing' })
  await send(who, site, boardId, { type: 'start-topic', topicId })
  const lines = [
    { kind: 'note', text: 'The broker promises at least once; the rest is ours.' },
    { kind: 'decision', text: 'Idempotency keys at the edge, kept for a week.' },
    { kind: 'link', text: 'https://raft.github.io/' },
  ]
  for (const line of lines) await send(who, site, boardId, { type: 'add-line', topicId, ...line })
}

type Topic = { id: string; status: string }

async function topicsOf(who: APIRequestContext, site: Site, boardId: string): Promise<Topic[]> {
  return ((await (await who.get(`${site.url}/api/boards/${boardId}`)).json()) as { topics: Topic[] }).topics
}

function send(who: APIRequestContext, site: Site, boardId: string, command: object): Promise<void> {
  return post(who, `${site.url}/api/boards/${boardId}/commands`, { id: newId(), ...command })
}

async function post(who: APIRequestContext, address: string, data: object): Promise<void> {
  const answer = await who.post(address, { data })
  if (!answer.ok()) throw new Error(`${address} answered: ${await answer.text()}`)
}
