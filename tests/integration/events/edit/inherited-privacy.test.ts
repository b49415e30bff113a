import { beforeEach, expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { createEvent } from '#domains/events/edit/commands'
import { eventBody } from '#domains/events/schema'
import { type BoardDefaults, defaultBoard } from '#domains/site/schema-board-defaults'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { run } from '#tests/integration/support/board'
import { claimOf } from '#tests/integration/support/life'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

type Settings = Partial<BoardDefaults>

const strict = {
  chathamHouse: true,
  notesHidden: true,
  admission: 'rsvps',
  topicsHidden: true,
  authorsHidden: true,
} as const

let olga: Member
beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const boardOf = async ({ id }: { id: string }) => valued(await getBoard(claimOf(olga), id))
const setDefaults = (settings: Settings) =>
  db().site.create({ data: { name: 'Tea Chat', tagline: '', frequency: '', timeZone: 'UTC', ...settings } })

async function change({ id }: { id: string }, settings: Settings) {
  valued(await run(claimOf(olga), id, { type: 'change-settings', settings }))
}

async function copyOfEventWith(settings: Settings) {
  const event = await anEvent()
  await change(event, settings)

  const when = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  return valued(await createEvent(olga, eventBody.parse({ title: 'Tea', mode: 'online', ...when }), event.id))
}

it('gives a copy the privacy settings, and no others', async () => {
  await setDefaults({ votesNamed: true, votesHidden: false })
  const copy = await copyOfEventWith({ ...strict, votesNamed: false, votesHidden: true, votesEach: 7 })

  expect(await boardOf(copy)).toMatchObject({ settings: { ...defaultBoard, ...strict }, voting: false })
})

it.each([
  ['guests', 'members', 'members'],
  ['code', 'rsvps', 'rsvps'],
  ['code', 'members', 'code'],
  ['members', 'code', 'members'],
] as const)('copies admission for %s, on a site that admits %s, as %s', async (admission, ofSite, ofCopy) => {
  await setDefaults({ admission: ofSite })

  expect((await boardOf(await copyOfEventWith({ admission }))).settings.admission).toBe(ofCopy)
})

it('lets a copy follow later defaults if its board needs nothing stricter', async () => {
  const copy = await copyOfEventWith({ chathamHouse: true })
  await setDefaults({ votesEach: 5 })

  expect((await boardOf(copy)).settings).toMatchObject({ chathamHouse: true, votesEach: 5 })
})
