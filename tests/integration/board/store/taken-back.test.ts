import { expect, it } from 'vitest'
import { anonymizePersonOnBoard } from '#domains/board/commands-anonymize'
import { takenBackTitle } from '#domains/board/model/state'
import { getPublicTopicsOfEvent } from '#domains/board/queries'
import { getEarlierTopics } from '#domains/board/queries-carry-over'
import { readBoard } from '#domains/board/store/read'
import { getTopic } from '#domains/notes/topics/queries'
import { getFrequentTopics } from '#domains/notes/topics/queries-similar-topics'
import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { migrationNames, readMigrationSql } from '#lib/db/migrate/read-migration-files'
import { aBoard, accepted, aMember, aTopic, run } from '#tests/integration/support/board'
import { notesOn } from '#tests/integration/support/mentions'
import { replay, withoutWords } from '#tests/support/board/replay'
import { day, fromNow } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

const title = takenBackTitle()

const found = async () => accepted(await searchSite(visitor, 'taken author')).results.map(({ id }) => id)
const takeBack = (boardId: string, personId: string) =>
  transaction((tx) => anonymizePersonOnBoard(tx, boardId, personId, true))

it('finds and carries over a topic with the placeholder as its title, until it is really taken back', async () => {
  const [old, next, ana, mo] = [await aBoard(), await aBoard(), await aMember('Ana'), await aMember('Mo', 'organizer')]
  await db().event.update({ where: { id: old }, data: { startsAt: fromNow(-30 * day) } })
  await db().event.update({ where: { id: next }, data: { startsAt: fromNow(7 * day) } })
  const topicId = await aTopic(ana.claim, old, title)
  accepted(await run(mo.claim, old, { type: 'set-phase', phase: 'closed' }))
  const waiting = async () => accepted(await getEarlierTopics(mo.claim, next)).waiting.map((topic) => topic.topicId)
  expect([await found(), await waiting()]).toEqual([[topicId], [topicId]])
  await takeBack(old, ana.personId)
  expect([await found(), await waiting()]).toEqual([[], []])
})

it('leaves a topic that was taken back out of the list for pages and emails', async () => {
  const [boardId, ana, bo] = [await aBoard(), await aMember('Ana'), await aMember('Bo')]
  await aTopic(ana.claim, boardId, 'Tea')
  const id = await aTopic(bo.claim, boardId, title)
  await takeBack(boardId, ana.personId)
  expect((await getPublicTopicsOfEvent(visitor, boardId))?.topics).toMatchObject([{ id }])
})

it('links notes with the placeholder as a heading, unless it stands for a topic that was taken back', async () => {
  const ana = await aMember('Ana', 'organizer')
  const [first] = [await notesOn('2026-01-08', `## ${title}`), await notesOn('2026-04-09', `## ${title}`)]
  await aTopic(ana.claim, first.id, 'Tea')
  const boardId = await aBoard()
  const seen = async () => {
    const [early, late] = await Promise.all(
      ['2026-01-08', '2026-04-09'].map((eventSlug) => getTopic({ eventSlug, slug: 'taken-back-by-its-author' })),
    )
    return [early?.later.length, late?.earlier.length, await getFrequentTopics(boardId)]
  }
  expect(await seen()).toEqual([1, 1, [title]])
  await takeBack(first.id, ana.personId)
  expect(await seen()).toEqual([0, 0, []])
})

it('migrates stored topics by the log, and by their texts if they have no log', async () => {
  const [boardId, imported, ana, bo] = [await aBoard(), await aBoard(), await aMember('Ana'), await aMember('Bo')]
  const [hers, his] = [await aTopic(ana.claim, boardId, 'Tea'), await aTopic(bo.claim, boardId, title)]
  await takeBack(boardId, ana.personId)
  const [bare, detailed] = [await aTopic(bo.claim, imported, title), await aTopic(bo.claim, imported, title)]
  // The rows as 0.3.0 left them.
  await rowsOf(
    databaseUrl,
    `DELETE FROM "BoardCommand" WHERE "boardId" = '${imported}';
     UPDATE "BoardCommand" SET "events" = replace("events"::text, ', "takenBack": true', '')::jsonb;
     UPDATE "Topic" SET "takenBack" = false, "details" = CASE "id" WHEN '${detailed}' THEN 'Why?' ELSE '' END;
     DELETE FROM "SearchItem" WHERE "kind" = 'topic'`,
  )
  const readLog = () => db().boardCommand.findMany({ where: { boardId }, orderBy: { version: 'asc' } })
  expect(JSON.stringify(await readLog())).not.toContain('takenBack')

  const script = await readMigrationSql((await migrationNames()).find((name) => name.endsWith('_taken_back')) ?? '')
  await rowsOf(databaseUrl, script.slice(script.indexOf('UPDATE "BoardCommand"')))
  const takenBack = await db().topic.findMany({ where: { takenBack: true } })
  expect(new Set(takenBack.map(({ id }) => id))).toEqual(new Set([hers, bare]))
  expect(new Set(await found())).toEqual(new Set([his, detailed]))
  const { board } = (await readBoard(db(), boardId)) ?? expect.unreachable()
  const log = (await readLog()).map(({ at, events }) => ({ at: at.getTime(), events: events as never }))
  expect(replay(board.settings, 0, log).topics).toEqual(withoutWords(board).topics)
})
