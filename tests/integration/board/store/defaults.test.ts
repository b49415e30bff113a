import { expect, it } from 'vitest'
import { getPrivacy, setPrivacy } from '#domains/board/privacy'
import { getBoard } from '#domains/board/queries'
import { type BoardDefaults, defaultBoard } from '#domains/site/schema-board-defaults'
import { db, transaction } from '#lib/db/client'
import { aBoard, accepted, aMember, run, stranger } from '#tests/integration/support/board'
import { anEvent, day, fromNow } from '#tests/support/community/factories'

/** Each value differs from the built-in default. */
const ours: BoardDefaults = {
  votesEach: 7,
  stacking: true,
  votesHidden: false,
  votesNamed: true,
  topicsHidden: true,
  authorsHidden: true,
  selfVotes: false,
  notesHidden: true,
  chathamHouse: true,
  earlyVoting: false,
  admission: 'rsvps',
  ladder: [240, 90, 60, 30],
  romanVoteSeconds: 45,
  realThumbs: true,
}
const unnamed = { name: 'Tea Chat', tagline: '', frequency: '', timeZone: 'UTC' }
const say = (board: BoardDefaults) =>
  db().site.upsert({ where: { id: 1 }, create: { ...unnamed, ...board }, update: board })
const isChathamHouse = async (eventId: string) => (await getPrivacy(eventId)).chathamHouse
const settingsOf = async (boardId: string) => accepted(await getBoard(stranger, boardId)).settings

it("creates a board with the community's defaults", async () => {
  for (const [key, value] of Object.entries(defaultBoard))
    expect(ours[key as keyof BoardDefaults], key).not.toEqual(value)
  await say(ours)
  const board = accepted(await getBoard(stranger, await aBoard()))
  expect(board.settings).toEqual(ours)
  expect(board).toMatchObject({ stage: 'before', phase: 'collecting', proposing: true, voting: false })
})

it('creates a board with the built-in defaults, which allow voting before the meeting', async () => {
  const board = accepted(await getBoard(stranger, await aBoard()))
  expect(board.settings).toEqual(defaultBoard)
  expect(board).toMatchObject({ proposing: true, voting: true })
})

it("stores a board's settings apart from the community's defaults", async () => {
  await say(ours)
  const before = await aBoard()
  await say(defaultBoard)
  const after = await aBoard()
  expect(await settingsOf(before)).toEqual(ours)
  const { claim } = await aMember('Mo', 'organizer')
  accepted(await run(claim, before, { type: 'change-settings', settings: { votesEach: 2, ladder: [60] } }))
  expect(await settingsOf(before)).toEqual({ ...ours, votesEach: 2, ladder: [60] })
  expect(await settingsOf(after)).toEqual(defaultBoard)
  expect(await settingsOf(await aBoard())).toEqual(defaultBoard)
})

it("applies the community's Chatham House Rule to no past event, unless it is turned on there", async () => {
  const [next, past] = [await anEvent(), await anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })]
  await say(ours)
  expect([await isChathamHouse(next.id), await isChathamHouse(past.id)]).toEqual([true, false])
  // Opening a board creates it.
  expect([await settingsOf(next.id), await settingsOf(past.id)]).toEqual([ours, { ...ours, chathamHouse: false }])
  await transaction((tx) => setPrivacy(tx, past.id, { chathamHouse: true }))
  expect(await isChathamHouse(past.id)).toBe(true)
})
