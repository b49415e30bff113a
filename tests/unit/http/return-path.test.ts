import { expect, it } from 'vitest'
import { returnPath } from '#domains/people/person/schema'

it.each(['/', '/events/a-b/board', '/organize?done=created#x', '/a.b/c..d', `/${'x'.repeat(999)}`])(
  'leads to %s',
  (to) => expect(returnPath.parse(to)).toBe(to),
)

it.each([
  '',
  'events',
  '//evil.example',
  '/..//evil.example',
  '/./evil.example',
  '/a/../b',
  '/%2e%2e/evil',
  '/%2E/evil',
  '/a//b',
  '/\\evil.example',
  '/a\\b',
  '/a b',
  '/café',
  'https://evil.example',
  `/${'x'.repeat(1000)}`,
  ['/a', '/b'],
])('never leads to %j', (to) => expect(returnPath.parse(to)).toBeUndefined())
