import { createElement } from 'react'
import { expect, it } from 'vitest'
import { JoinForm } from '#components/board/seat/join-form.tsx'
import type { Settings } from '#domains/board/model/state'
import { returnPath } from '#domains/people/person/schema'
import { paths } from '#lib/paths'
import { aBoard, act, by, discussingTea, noon } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const admitting = (admission: Settings['admission']) =>
  act(aBoard(), by('mo'), { type: 'change-settings', settings: { admission } })

it.each([
  ['no idea', '', '/events/may/board'],
  ['an idea', 'Tea & time', '/events/may/board?idea=Tea%20%26%20time#propose'],
  ['half an emoji', '🍵'.slice(0, 1), '/events/may/board?idea=%EF%BF%BD#propose'],
  ['an idea that is too long for that', '茶'.repeat(40), '/events/may/board'],
])('leads back to the board after signing in, with %s', (_, idea, back) => {
  const form = drawn(admitting('members'), null, createElement(JoinForm, { idea }))
  expect(form).toContain(`href="${paths.signIn(back)}"`)
  expect(returnPath.parse(back)).toBe(back)
})

const closed = act(discussingTea(), by('mo'), { type: 'set-phase', phase: 'closed' })
const joinForm = createElement(JoinForm, { idea: '' })

it.each([
  ['an open board', aBoard()],
  ['a board with a code', admitting('code')],
  ['a board for RSVPs', admitting('rsvps')],
  ['a locked board', act(aBoard(), by('mo'), { type: 'lock-board' })],
  ['a closed board', closed],
])('offers “I have a seat” to a visitor of %s, and not to a guest who has joined', (_, board) => {
  expect(wordsOf(drawn(board, null, joinForm))).toContain('I have a seat')
  expect(drawn(board, 'ana', joinForm)).toBe('')
})

it('offers nothing once the closing round is over', () => {
  expect(drawn(closed, null, joinForm, noon + 30 * 86_400_000)).toBe('')
})
