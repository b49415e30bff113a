import { expect, type Page } from '@playwright/test'
import type { Board } from '#domains/board/model/state'
import { type BoardView, viewBoard } from '#domains/board/view/view'
import { roomTopics } from '#tests/support/board/full-room'
import { aMeeting } from '#tests/support/database/dump'
import { aBoard, act, by, type CommandDraft, site } from '#tests/unit/board/boards'

/** A repeating sequence of states: topics start, run, pause, are voted on and extended, and people come and go. */
export function anHour(now: number): BoardView[] {
  const views: BoardView[] = []
  let board = aBoard()
  const take = (who: Parameters<typeof act>[1], order: CommandDraft, at = now) => {
    board = act(board, who, order, at)
    views.push(viewBoard(board, 'public'))
  }
  const topics = Array.from({ length: 30 }, (_, at) => `topic-${at}`)
  for (const id of topics)
    take(by('mo'), { type: 'propose', id, title: `What ${id} taught us about queues`, details: '' })
  take(by('mo'), { type: 'set-phase', phase: 'voting' })
  for (const topicId of topics.slice(0, 3)) take(by('bo'), { type: 'vote', topicId })
  take(by('mo'), { type: 'set-phase', phase: 'discussing' })
  for (const topicId of topics.slice(0, 10)) discuss(topicId)
  return views

  function discuss(topicId: string): void {
    take(by('mo'), { type: 'start-topic', topicId })
    take(by('mo'), { type: 'pause-timebox' })
    take(by('mo'), { type: 'resume-timebox' })
    take(by('bo'), { type: 'add-line', topicId, kind: 'note', text: 'A line that no wall shows.' })
    const { id: timeboxId, endsAt } = current(board).timebox
    const end = endsAt ?? now
    take(site, { type: 'time-up', timeboxId, endsAt: end, countedIds: ['ana', 'bo', 'mo'] }, end)
    for (const value of ['up', 'down', 'sideways'] as const) take(by('bo'), { type: 'thumb', value }, end)
    take(by('mo'), { type: 'continue-topic' }, end)
    take(by('mo'), { type: 'finish-topic' }, end)
  }
}

function current(board: Board): NonNullable<Board['current']> {
  if (!board.current) throw new Error('No topic is being discussed.')
  return board.current
}

/** Opens a projector screen whose stream begins with this view. */
export async function openWall(page: Page, seen: BoardView | undefined, mode = 'in-person'): Promise<void> {
  const { slug } = await aMeeting(`A wall for the night: ${roomTopics[2]}`.slice(0, 120), { mode, place: 'Back room' })
  await page.addInitScript(giveStream)
  await page.goto(`/events/${slug}/board/screen`)
  // The page subscribes once its scripts run, which may be after the load event.
  await page.waitForFunction(() => (globalThis as unknown as Given).listens('snapshot'))
  await page.evaluate((view) => (globalThis as unknown as Given).stream('snapshot', { kind: 'public', view }), seen)
  await expect(page.locator('.connection.on')).toBeVisible()
  await expect(page.locator('.not-started')).toHaveCount(0)
}

export type Given = { listens(name: string): boolean; stream(name: string, data: unknown): void; at: number }

/** Runs in the page. Replaces EventSource, so that the test controls the stream. */
function giveStream(): void {
  const heard = new Map<string, (event: { data: string; lastEventId: string }) => void>()
  class GivenStream {
    addEventListener(name: string, hear: (event: { data: string; lastEventId: string }) => void): void {
      heard.set(name, hear)
    }
    close(): void {
      heard.clear()
    }
  }
  Object.assign(globalThis, {
    EventSource: GivenStream,
    at: 0,
    listens: (name: string) => heard.has(name),
    stream(name: string, data: unknown) {
      const hear = heard.get(name)
      if (!hear) throw new Error(`There is no listener for ${name}.`)
      hear({ data: JSON.stringify(data), lastEventId: '' })
    },
  })
}
