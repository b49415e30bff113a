import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type Browser, chromium, type Page } from '@playwright/test'
import { paths } from '#lib/paths'
import { takeDiscussionFrames, takeVotingFrames } from '#tests/pictures/board-animation'
import { encodeGif } from '#tests/pictures/gif'
import { takeManualPictures } from '#tests/pictures/manual'
import { takeBoard, takeCheckIn, takeClosingRound, takeDiscussion, takeStartOver } from '#tests/pictures/moderator'
import { openRoom, type Room } from '#tests/pictures/room'
import { folder, savePicture } from '#tests/pictures/save'
import { enter } from '#tests/pictures/shoot'
import type { PictureSite } from '#tests/pictures/site'
import { visit } from '#tests/pictures/state'
import { chromiumArgs } from '#tests/support/browser/chromium'

/** Takes the pictures of the README and the manual. Returns their files. */
export async function takePictures(sample: PictureSite, executablePath: string): Promise<string[]> {
  const browser = await chromium.launch({ executablePath, args: chromiumArgs })
  try {
    return [
      ...(await takeManualPictures(browser, sample)),
      ...(await takeVisitorPictures(browser, sample)),
      ...(await takeMeetingPictures(browser, sample)),
    ]
  } finally {
    await browser.close()
  }
}

async function takeVisitorPictures(browser: Browser, { site, next }: PictureSite): Promise<string[]> {
  const context = await enter(browser, site.url, 'visitor')
  const page = await context.newPage()
  await page.setViewportSize({ width: 1440, height: 1000 })

  await visit(page, paths.event(next.slug))
  await page.getByText(/^Your time: /).waitFor()
  const event = await savePicture('event', await page.screenshot(), 256)

  await visit(page, '/notes')
  await visit(page, (await page.locator('main a[href^="/notes/"]').first().getAttribute('href')) ?? '')
  const notes = await savePicture('notes', await page.screenshot(), 256)

  const code = await takeRsvpCode(page, next.slug)
  await context.close()
  return [event, notes, code]
}

async function takeRsvpCode(page: Page, slug: string): Promise<string> {
  await visit(page, paths.event(slug))
  const form = page.locator('#rsvp')
  await form.getByLabel('Your name').fill('Vera')
  await form.getByLabel('Email', { exact: true }).fill('vera@example.org')
  await form.getByRole('button', { name: 'Save my seat' }).click()
  await form.getByText('Check your email.').waitFor()
  return savePicture('rsvp-code', await form.screenshot())
}

async function takeMeetingPictures(browser: Browser, sample: PictureSite): Promise<string[]> {
  const room = await openRoom(browser, sample)
  const votingFrames = await takeVotingFrames(room)
  const voting = await takeBoard(room.moderator, 'voting', 530)
  const board = join(folder, 'board.gif')
  await writeFile(board, await encodeGif([...votingFrames, ...(await takeDiscussionFrames(room))]))

  await raiseHands(room)
  await room.wall.setViewportSize({ width: 1200, height: 675 })
  await visit(room.wall, `${paths.board(sample.next.slug)}/screen`)
  const wall = await takeWallPicture(room.wall, 'wall')
  const phone = await takePhonePicture(room.guests.Ada)
  const discussion = await takeDiscussion(room)

  await splitRoom(room)
  await room.wall.reload()
  await room.wall.locator('.wall-tile').first().waitFor()
  const tables = await takeWallPicture(room.wall, 'tables')

  const checkIn = await takeCheckIn(room.moderator, sample)
  const closingRound = await takeClosingRound(room)
  const startOver = await takeStartOver(room.moderator, sample)
  return [voting, board, wall, phone, discussion, tables, closingRound, checkIn, startOver]
}

/** Leaves out the wall's top, which has the random address of this site. */
async function takeWallPicture(wall: Page, name: string): Promise<string> {
  await wall.locator('.not-started').waitFor({ state: 'detached' })
  return savePicture(name, await wall.screenshot({ clip: { x: 0, y: 88, width: 1200, height: 587 } }))
}

async function takePhonePicture(guest: Page): Promise<string> {
  await guest.setViewportSize({ width: 390, height: 640 })
  await guest.reload()
  await guest.locator('.connection.on').waitFor({ state: 'attached' })
  return savePicture('phone', await guest.screenshot())
}

async function raiseHands({ guests, read, send, skip }: Room): Promise<void> {
  const { current, people } = await read()

  for (const name of ['Barbara', 'Leslie', 'Nancy'] as const) {
    const participantId = people.find((person) => person.name === name)?.id
    await send(guests[name], { type: 'raise-hand', participantId, topicId: current?.topicId })
    await skip(8)
  }
}

/** Seats the guests at three tables. The current topic goes on at table 1, and the others start one each. */
async function splitRoom({ moderator, guests, read, send, skip }: Room): Promise<void> {
  await send(moderator, { type: 'set-tables', count: 3 })
  for (const [at, guest] of Object.values(guests).entries()) await send(guest, { type: 'sit', table: (at % 3) + 1 })

  const open = (await read()).topics.filter(({ status }) => status === 'open')
  for (const table of [2, 3]) {
    await send(moderator, { type: 'start-topic', topicId: open[table - 2]?.id, table })
    await skip(17)
  }
}
