import { saveSiteSettings } from '#domains/site/commands'
import { getSite } from '#domains/site/queries'
import { siteSettings } from '#domains/site/schema'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { db } from '#lib/db/client'
import { Breach } from '#tests/season/breach'
import { userStep } from '#tests/season/step'
import { labelOf } from '#tests/season/world'

export const changeDefaults = userStep(
  'The default for thumb votes changes after a visit to the board of EVENT',
  ['organizer'],
  {},
  async ({ world, event }) => {
    await createBoardIfMissing(db(), event.id, true)
    const readBoard = () => db().board.findUniqueOrThrow({ where: { id: event.id }, include: { participants: true } })
    const before = await readBoard()

    const { revision, name, timeZone, board } = await getSite()
    const form = { revision, name, timeZone, ...board, ladder: undefined, romanVoteSeconds: 33 }
    const saved = await saveSiteSettings(world.organizer, siteSettings.parse(form))

    const expected = before.participants.length === 0 ? 33 : before.romanVoteSeconds
    if ((await readBoard()).romanVoteSeconds !== expected)
      throw new Breach('Defaults: only a board without participants follows them', labelOf(event))
    return saved
  },
)
