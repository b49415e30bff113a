import { expect, it } from 'vitest'
import { viewKind } from '#domains/board/rules/policy'

const nobody = { moderator: false, checkedIn: false, participant: null }
const viewers = {
  moderator: { ...nobody, moderator: true },
  letIn: { ...nobody, participant: { removedAt: null, attended: true, letIn: true } },
  checkedIn: { ...nobody, checkedIn: true },
  watched: { ...nobody, participant: { removedAt: null, attended: false } },
  removed: { ...nobody, checkedIn: true, participant: { removedAt: 1, attended: true } },
  nobody,
}
const attended = { removedAt: null, attended: true }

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

it.each(['running', 'closed'] as const)('gives private notes only to those of the room who took part: %s', (stage) => {
  const board = { stage, settings: { notesHidden: true, chathamHouse: false } }
  const kindOf = (viewer: object) => viewKind(board, { ...nobody, ...viewer })

  expect(kindOf({ participant: attended })).toBe('onlooker')
  expect(kindOf({ participant: attended, belongs: true })).toBe('participant')
  expect(kindOf({ belongs: true })).toBe('public')
  expect(kindOf({ participant: { ...attended, attended: false, letIn: true } })).not.toBe('participant')
})
