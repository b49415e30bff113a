import { createElement } from 'react'
import { expect, it } from 'vitest'
import { JoinForm } from '#components/board/seat/join-form.tsx'
import { paths } from '#lib/paths'
import { returnPath } from '#lib/people/person/schema'
import { withTopics } from '#tests/unit/board/boards'
import { drawn } from './drawn.ts'

it.each([
  ['no idea', '', '/events/may/board'],
  ['an idea', 'Tea & time', '/events/may/board?idea=Tea%20%26%20time#propose'],
  ['half an emoji', '🍵'.slice(0, 1), '/events/may/board?idea=%EF%BF%BD#propose'],
  ['an idea that is too long for that', '茶'.repeat(40), '/events/may/board'],
])('leads back to the board after signing in, with %s', (_, idea, back) => {
  const form = drawn(withTopics(), null, createElement(JoinForm, { idea }))
  expect(form).toContain(`href="${paths.signIn(back)}"`)
  expect(returnPath.parse(back)).toBe(back)
})
