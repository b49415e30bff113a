import { createElement } from 'react'
import { prerender } from 'react-dom/static'
import { expect, it } from 'vitest'
import { WallScreen } from '#components/board/wall/projector-screen.tsx'
import type { Board, Meeting } from '#domains/board/model/state'
import { sortTopicsForTable } from '#domains/board/view/single-table-view'
import { viewBoard } from '#domains/board/view/view'
import { roomTopics } from '#tests/support/board/full-room'
import { wallBoards } from '#tests/support/board/wall-boards'
import { noon } from '#tests/unit/board/boards'
import { wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const room = wallBoards()
const event = {
  ...{ slug: 'may', title: 'May', timeZone: 'UTC', offsets: { firstMs: 0, changes: [] }, hasTime: true },
  ...{ startsAt: '2026-11-12T12:00:00Z', endsAt: '2026-11-12T12:06:00Z' },
}

/** The wall's HTML, once the code for tables has loaded. */
async function wall(board: Board, table?: number, mode: Meeting['mode'] = 'hybrid'): Promise<string> {
  const viewer = { member: null, moderator: false, going: false }
  const first = { boardId: 'board', view: viewBoard(board, 'public'), me: null, present: 17, now: noon, viewer }
  const { prelude } = await prerender(
    createElement(WallScreen, {
      first: { ...first, meeting: { ...event, mode, notesAreComing: true } },
      event,
      address: 'https://example.org/b/abc',
      table,
    }),
  )
  return (await new Response(prelude).text()).replaceAll('<!-- -->', '')
}

const tilesOf = (html: string) => html.match(/<li class="wall-tile.*?<\/li>/g)?.map(wordsOf) ?? []
const threeTables = room.discussing(room.split(room.collecting(), 3), 2)

/** The titles in a table's queue, as its phones list them. */
const queueOnPhones = (board: Board, table: number) =>
  sortTopicsForTable(viewBoard(board, 'participant'), table)
    .topics.filter(({ status, elsewhere }) => status === 'open' && !elsewhere)
    .map(({ title }) => title)

it('has a tile for each table, with its people, topic, timer, thumb vote and result, and no names', async () => {
  const running = room.moderate(room.discussing(room.split(room.collecting(), 6), 5), {
    type: 'pause-timebox',
    timeboxId: 'box-5',
  })
  const decided = room.counted(room.thumbs(room.thumbs(running, ['up'], 2), ['up', 'up', 'down'], 3), 3)
  const shown = await wall(room.counted(room.thumbs(decided, ['up'], 4), 4))
  expect(tilesOf(shown)).toEqual([
    `Table 1 3 people ${roomTopics[0]} 5:00`,
    `Table 2 3 people ${roomTopics[1]} Another sip? 0:20 1 of 3 voted`,
    `Table 3 3 people ${roomTopics[2]} Another 3 minutes ▲ 2 ▬ 0 ▼ 1`,
    `Table 4 3 people ${roomTopics[3]} Needs a decision 1 of 3 voted`,
    `Table 5 3 people ${roomTopics[4]} 5:00 paused`,
    'Table 6 2 people Choosing a topic',
  ])
  expect(shown).toContain('aria-label="QR code of example.org/b/abc"')
  expect(shown).not.toMatch(/Peñafiel|Priya/)
})

it('keeps the topics while people vote, and asks them to choose a table', async () => {
  const voting = room.voting(room.split(room.collecting(), 3))
  expect(wordsOf(await wall(voting))).toContain(`Time to vote. Choose your table on your phone. ${roomTopics[0]}`)
  expect(await wall(voting, 2)).toContain('Scan to join this table')
  expect(await wall(room.voting(room.collecting()))).not.toContain('your table')
})

it('shows one table with its topic and QR code, and its own queue', async () => {
  const shown = await wall(threeTables, 2)
  expect(wordsOf(shown)).toMatch(/^Table 2 May/)
  expect(wordsOf(shown)).toContain(`To discuss 6 ${queueOnPhones(threeTables, 2).slice(0, 5).join(' ')}`)
  expect(wordsOf(shown)).toContain(`Discussing ${roomTopics[1]} 5:00 of 5 minutes`)
  expect(shown).not.toContain('Discussed')
  expect(shown).toContain('aria-label="QR code of example.org/b/abc?table=2"')
})

it('gives a table’s wall only to its own thumb vote', async () => {
  const voting = room.thumbs(threeTables, ['up'], 2)
  expect(wordsOf(await wall(voting, 2))).toContain('Vote on your phone 1 of 6 voted')
  expect(await wall(voting, 1)).not.toContain('Another sip?')
})

it('names the next topic of an idle table, and says so if it is from another table’s queue', async () => {
  expect(wordsOf(await wall(threeTables, 3)).split('Up next ')[1]).toBe(queueOnPhones(threeTables, 3)[0])
  const few = room.moderate(room.split(room.collecting(['One']), 2), { type: 'set-phase', phase: 'discussing' })
  expect(wordsOf(await wall(few, 2))).toContain('Up next One From Table 1')
  expect(await wall(few, 2)).not.toContain('To discuss')
})

it('asks on a table’s wall about that table’s topic, and shows its takeaway', async () => {
  const finished = room.moderate(threeTables, { type: 'finish-topic', timeboxId: 'box-2' })
  expect(wordsOf(await wall(finished, 2))).toContain(`Just discussed ${roomTopics[1]} What should we remember?`)
  for (const table of [undefined, 1, 3]) expect(await wall(finished, table)).not.toContain('remember?')

  const noted = room.noted(finished, ['Rehearse it', 'It does not'])
  expect(wordsOf(await wall(noted, 2))).toContain(`Just discussed ${roomTopics[1]} It does not Up next`)
})

it('counts the discussed topics of all tables beside the tiles, and only its own on a table’s wall', async () => {
  const finished = room.moderate(threeTables, { type: 'finish-topic', timeboxId: 'box-2' })
  expect(wordsOf(await wall(finished))).toContain('To discuss 18 Discussing 1 Discussed 1')
  const goesOn = room.moderate(finished, { type: 'start-topic', topicId: 'topic-5', table: 2 })
  expect(wordsOf(await wall(goesOn, 2))).toContain('Discussed 1')
  expect(await wall(goesOn, 1)).not.toContain('Discussed')
})

it('calls tables by their names', async () => {
  const named = { ...room.noted(threeTables, ['Rehearse it']), tableNames: ['Patio'] }
  expect(tilesOf(await wall(named))[0]).toMatch(/^Table 1: Patio 6 people/)
  expect(wordsOf(await wall(named, 1))).toMatch(/^Table 1: Patio May/)
  expect(wordsOf(await wall(room.closed(named)))).toContain(`Table 1: Patio ${roomTopics[0]}`)
})

it('puts the table into the link at an online event', async () => {
  expect(wordsOf(await wall(threeTables, 2, 'online'))).toMatch(/^Join at example.org \/b\/abc\?table=2 /)
})

it('asks for real thumbs on a tile, without a turnout', async () => {
  const talking = room.discussing(room.split(room.collecting(roomTopics, { realThumbs: true }), 2))
  expect(tilesOf(await wall(room.thumbs(talking, [])))[0]).toMatch(/Another sip\? Show your thumb$/)

  const untapped = room.counted(room.thumbs(threeTables, []))
  expect(tilesOf(await wall(untapped))[0]).toMatch(/Another sip\? Show your thumb$/)
})

it.each([4, -1, 1.5])('shows the whole wall for table %d, which does not exist', async (table) => {
  expect(await wall(threeTables, table)).toBe(await wall(threeTables))
  const whole = room.discussing(room.collecting())
  expect(await wall(whole, table)).toBe(await wall(whole))
})

it('ends with the closing round, then the takeaways by table', async () => {
  const second = room.moderate(threeTables, { type: 'finish-topic', timeboxId: 'box-2' })
  const closed = room.closed(room.noted(second, ['Rehearse it', 'It does not']), ['Ask early'])
  expect(wordsOf(await wall(closed, 2))).toContain(
    `Ask early Table 1 ${roomTopics[0]} Rehearse it Table 2 ${roomTopics[1]} It does not Get the notes`,
  )
})

it('counts the raised hands of each table, also during its thumb vote', async () => {
  const raised = room.thumbs(room.raised(threeTables, 4), [], 2)
  const tiles = (await wall(raised)).split('<li class="wall-tile').slice(1)

  expect(tiles.map((tile) => tile.match(/\d+ hands? raised/)?.[0])).toEqual([
    '2 hands raised',
    '1 hand raised',
    undefined,
  ])
  expect(wordsOf(await wall(raised, 2))).toContain('1 hand raised.')
})
