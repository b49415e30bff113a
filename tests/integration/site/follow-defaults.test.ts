import { beforeEach, expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { saveSiteSettings } from '#domains/site/commands'
import { getSite } from '#domains/site/queries'
import { siteSettings } from '#domains/site/schema'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aGuest, stranger } from '#tests/integration/support/board'
import { timesIn } from '#tests/integration/support/invited-people'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

let organizer: Member

beforeEach(async () => {
  organizer = await aMember('Olga', 'organizer')
})

async function saveDefaults(defaults: object) {
  const { revision } = await getSite()
  valued(await saveSiteSettings(organizer, siteSettings.parse({ revision, name: 'Tea', timeZone: 'UTC', ...defaults })))
}

const settingsOf = async (id: string) => valued(await getBoard(stranger, id)).settings

async function aVisitedBoard(inDays = 7) {
  const { id } = await anEvent(timesIn(inDays))
  await settingsOf(id)
  return id
}

const strict = { admission: 'rsvps', chathamHouse: true, notesHidden: true, topicsHidden: true }

it('gives a board that was only visited the settings of a new one', async () => {
  await saveDefaults({ earlyVoting: true })
  const id = await aVisitedBoard()

  await saveDefaults({ ...strict, earlyVoting: true, votesEach: 5, ladder: '8, 4' })

  expect(await settingsOf(id)).toEqual(await settingsOf(await aVisitedBoard()))
  expect(await db().board.findUnique({ where: { id } })).toMatchObject({ voting: false, ladder: [480, 240] })
})

it('keeps a joined board, a past board, and a board’s own setting', async () => {
  const [joined, past, own] = [await aVisitedBoard(), await aVisitedBoard(-2), await aVisitedBoard()]
  await aGuest(joined)
  await db().board.update({ where: { id: own }, data: { votesEach: 7 } })

  await saveDefaults({ votesEach: 5, stacking: true })

  for (const id of [joined, past]) expect(await settingsOf(id)).toMatchObject({ votesEach: 3, stacking: false })
  expect(await settingsOf(own)).toMatchObject({ votesEach: 7, stacking: true })
})

it('never makes a board less private', async () => {
  await saveDefaults(strict)
  const id = await aVisitedBoard()

  await saveDefaults({ votesEach: 5, votesNamed: true })

  expect(await settingsOf(id)).toMatchObject({ ...strict, votesEach: 5, votesNamed: false })
})
