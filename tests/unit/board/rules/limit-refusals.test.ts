import { expect, it } from 'vitest'
import { refusalMessages } from '#domains/board/model/refusals'
import { participantLimitsOf } from '#domains/board/rules/limits'

const guestMemberAndModerator = [
  { guest: true, moderator: false },
  { guest: false, moderator: false },
  { guest: false, moderator: true },
]

it.each(['topics', 'lines'] as const)('names the limits of %s in the refusal of one too many', (what) => {
  const [, message] = refusalMessages()[`too-many-${what}`]
  const named = message
    .replace(/(\d),(\d)/g, '$1$2')
    .match(/\d+/g)
    ?.map(Number)

  expect(named).toEqual(guestMemberAndModerator.map((who) => participantLimitsOf(who)[what]))
})
