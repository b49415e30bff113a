import { expect, it } from 'vitest'
import { viewKind } from '#domains/board/rules/policy'

const nobody = { moderator: false, checkedIn: false, participant: null }
const viewers = {
  moderator: { ...nobody, moderator: true },
  attended: { ...nobody, participant: { removedAt: null, attended: true } },
  checkedIn: { ...nobody, checkedIn: true },
  watched: { ...nobody, participant: { removedAt: null, attended: false } },
  removed: { ...nobody, checkedIn: true, participant: { removedAt: 1, attended: true } },
  nobody,
}

it.each([
  ['running', false, false, 'moderator participant public participant public public'],
  ['closed', false, false, 'moderator participant public participant public public'],
  ['running', true, false, 'moderator participant participant onlooker public public'],
  ['closed', true, false, 'moderator participant participant public public public'],
  ['running', false, true, 'moderator participant public participant public public'],
  ['closed', false, true, 'moderator participant public public public public'],
] as const)(
  'gives each viewer their view: %s, private notes %s, rule %s',
  (stage, notesHidden, chathamHouse, kinds) => {
    const board = { stage, settings: { notesHidden, chathamHouse } }
    expect(Object.values(viewers).map((viewer) => viewKind(board, viewer))).toEqual(kinds.split(' '))
  },
)
