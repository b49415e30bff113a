import { expect, it } from 'vitest'
import { isSameName } from '#domains/events/guests/rules-same-name'

it.each([
  ['Bo Chen', 'Chen, Bo', true],
  ['Fay Müller', 'fay  muller', true],
  ['Anne-Marie Roy', 'Anne Marie Roy', true],
  ['🙂', '🙂', true],
  ['Fay Müller', 'Fay', true],
  ['Chen, Bo', 'Bo', true],
  ['Fay', 'Fay’s husband', false],
  ['Fay', 'Fay +1', false],
  ['Fay', 'Fay and Karl Müller', false],
  ['Chen, Bo', 'Chen', false],
  ['Fay Müller', 'Fay Roy', false],
  ['Fay Müller', 'Karl Müller', false],
  ['Fay Müller', 'Müller', false],
  ['Fay Müller', 'Fay and Karl Müller', false],
  ['Al Roy', 'Al Roy Jr.', false],
  ['🙂', '🙃', false],
  ['', '', false],
])('takes “%s” and “%s” for one person: %s', (one, other, isSame) => {
  expect([isSameName(one, other), isSameName(other, one)]).toEqual([isSame, isSame])
})
