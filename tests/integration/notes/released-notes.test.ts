import { readFileSync } from 'node:fs'
import { assert, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { readBoardNotes } from '#domains/notes/store'
import { readBoardOffers } from '#domains/notes/store-taken-items'
import { textOfMissingItem } from '#domains/notes/text/rules-missing-board-items'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { switchDatabase } from '#tests/integration/support/other-database'
import { valued } from '#tests/support/community/factories'

async function expectOnlyLaterItemsToBeNew(): Promise<void> {
  const line = await db().line.findFirstOrThrow({
    where: { topicId: null, board: { event: { notes: { status: 'published' } } } },
    orderBy: { board: { event: { startsAt: 'asc' } } },
  })
  await db().line.create({ data: { ...line, id: newId(), position: 999, text: 'A late thought' } })
  const board = await readBoardNotes(db(), line.boardId)
  assert(board)

  const offers = await readBoardOffers(db(), line.boardId, 'All was cut.', board)

  expect(offers.map(textOfMissingItem)).toContain(line.text)
  expect(offers.filter(({ wasInNotes }) => !wasInNotes).map(textOfMissingItem)).toEqual(['A late thought'])
}

it('counts what the boards of a 0.12.0 export have as taken', async () => {
  await seedEmptySite('Tea Club')
  const bytes = readFileSync('tests/fixtures/releases/0.12.0.export.zip')
  valued(await importFile(null, { name: 'export.zip', bytes }, {}))

  await expectOnlyLaterItemsToBeNew()
})

it('counts what the boards of a 0.12.0 backup have as taken', async () => {
  await switchDatabase(await aRestoredBackup('0.12.0'))

  await expectOnlyLaterItemsToBeNew()
})
