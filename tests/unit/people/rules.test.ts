import { expect, it } from 'vitest'
import { checkRoleChange, isSignInRequestOpen, signInTokenScope, signInTries } from '#domains/people/person/rules'

const now = new Date('2026-11-20T12:00:00Z')
const open = { endedAt: null, expiresAt: new Date(now.getTime() + 1), tries: signInTries - 1 }

it.each([
  ['open', {}, true],
  ['ended', { endedAt: now }, false],
  ['expired', { expiresAt: now }, false],
  ['out of tries', { tries: signInTries }, false],
])('checks a request that is %s', (_state, change, counts) =>
  expect(isSignInRequestOpen({ ...open, ...change }, now)).toBe(counts),
)

it.each<[string[], 'member' | 'organizer', boolean]>([
  [['ana'], 'member', false],
  [['ana', 'bo'], 'member', true],
  [['bo'], 'member', true],
  [['ana'], 'organizer', true],
  [[], 'organizer', true],
])('with the organizers %j, lets ana become %s: %s', (organizers, role, fine) => {
  expect(checkRoleChange(organizers, { personId: 'ana', role }).ok).toBe(fine)
})

it('binds a sign-in link to its email address', () => {
  expect(signInTokenScope({ email: 'ana@example.org' })).not.toEqual(signInTokenScope({ email: 'bo@example.org' }))
})
