import { type APIRequestContext, type BrowserContextOptions, expect, type Locator, type Page } from '@playwright/test'
import { test as base } from '#tests/e2e/support/browser'
import { type ApiBoard, anApiBoard } from '#tests/support/board/api-board'
import { roomTopics } from '#tests/support/board/full-room'
import { inMinutes } from '#tests/support/community/meeting'
import { postponeMeeting } from '#tests/support/database/dump'
import { signInAs, signInByApi } from '#tests/support/sites/site'

export const laptop = { width: 1440, height: 900 }

export const topicField = (within: Page | Locator) => within.getByLabel('What should we talk about?')

/** Opens a board or a wall, and waits for its stream. */
export async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect(page.locator('.connection.on')).toBeVisible()
}

/** The guest is called Gus. */
export async function openAs(role: 'moderator' | 'guest', page: Page, board: ApiBoard): Promise<void> {
  await (role === 'moderator' ? signInAs(page, 'organizer') : board.join(page.request, 'Gus'))
  await open(page, board.url)
}

/** Six topics, of which the first two are “Tea” and “Naps”. Thumb votes have no time limit. */
async function withSixTopics(board: ApiBoard) {
  const topicId = await board.moderate({ type: 'propose', title: 'Tea', details: 'Green or black, and for how long?' })
  const nextId = await board.moderate({ type: 'propose', title: 'Naps' })
  for (const title of roomTopics.slice(0, 4)) await board.moderate({ type: 'propose', title })
  await board.moderate({ type: 'change-settings', settings: { romanVoteSeconds: 0 } })

  /** Starts “Tea” with “Naps” up next, and returns the id of its timebox. */
  async function discuss(): Promise<string> {
    await board.moderate({ type: 'vote', topicId: nextId })
    await board.setPhase('discussing')
    return board.moderate({ type: 'start-topic', topicId })
  }

  return { ...board, topicId, nextId, discuss }
}

type Fixtures = {
  /** Makes an upcoming event with an empty board. `change` has columns of the event. */
  aBoard(title: string, change?: object): Promise<ApiBoard>
  /** The board of an online event that has just begun. */
  board: Awaited<ReturnType<typeof withSixTopics>>
  /** The cookies of someone whose screen doesn't matter. */
  aClient(): Promise<APIRequestContext>
  /** A page in someone else's browser. */
  aDevice(options?: BrowserContextOptions): Promise<Page>
}

export const test = base.extend<Fixtures>({
  aBoard: async ({ request }, use) => {
    const movedIds: string[] = []
    await signInByApi(request, 'organizer')

    await use(async (title, change = {}) => {
      const board = await anApiBoard(request, title, change)
      if ('startsAt' in change) movedIds.push(board.id)
      return board
    })
    for (const id of movedIds) await postponeMeeting(id)
  },

  board: async ({ aBoard }, use) => {
    const board = await aBoard('A calm board', { joinUrl: 'https://meet.example.org/call', ...inMinutes(0) })
    await use(await withSixTopics(board))
  },

  aClient: async ({ playwright, baseURL }, use) => {
    const clients: APIRequestContext[] = []
    await use(async () => {
      const client = await playwright.request.newContext({ baseURL: baseURL ?? '' })
      clients.push(client)
      return client
    })
    for (const client of clients) await client.dispose()
  },

  aDevice: async ({ browser }, use) => {
    const devices: Page[] = []
    await use(async (options) => {
      const device = await (await browser.newContext(options)).newPage()
      devices.push(device)
      return device
    })
    for (const device of devices) await device.context().close()
  },
})
