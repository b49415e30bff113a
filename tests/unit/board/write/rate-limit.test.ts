import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Claim } from '#domains/board/context/guest-cookie'
import type { BoardRequest } from '#domains/board/write/board-change-request'
import { CommandRateLimiter } from '#domains/board/write/rate-limit'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

const member = (name: string): Claim => ({ sessionId: name, guest: null })
const guest = (name: string): Claim => ({ sessionId: null, guest: name })
const vote = (claim: Claim): BoardRequest => ({
  type: 'command',
  claim,
  command: { id: 'v', type: 'vote', topicId: 't' },
})

async function send(pace: CommandRateLimiter, claim: Claim, boardId = 'board', again = false) {
  const admitted = await pace.admit(boardId, vote(claim), again)
  return admitted.ok ? 'admitted' : admitted.failure
}

it('accepts 500 commands at once, and more after five seconds', async () => {
  const pace = new CommandRateLimiter()
  for (let count = 0; count < 500; count++) expect(await send(pace, member('ana'))).toBe('admitted')
  expect(await send(pace, member('ana'))).toMatchObject({ code: 'too-fast', retryAfter: 5 })
  expect(await send(pace, member('bo'))).toBe('admitted')
  await vi.advanceTimersByTimeAsync(5_001)
  expect(await send(pace, member('ana'))).toBe('admitted')
})

it('does not count the clock, signing in, or joining', async () => {
  const pace = new CommandRateLimiter()
  const nobody = { sessionId: null, guest: null }
  const uncounted: BoardRequest[] = [
    { type: 'due', command: { id: 'u', type: 'time-up', timeboxId: 'b', endsAt: 0 } },
    { type: 'claim', claim: guest('bo') },
    { type: 'join', claim: nobody, id: 'j', name: 'Bo', browser: null },
  ]
  for (const intake of uncounted)
    for (let count = 0; count < 501; count++)
      expect(await pace.admit('board', intake, false)).toMatchObject({ ok: true })
})

/** Sends 2,000 commands per claim, never more at once than allowed. */
async function sendAll(pace: CommandRateLimiter, claims: Claim[]): Promise<void> {
  for (let burst = 0; burst < 4; burst++) {
    for (const claim of claims)
      for (let count = 0; count < 500; count++) expect(await send(pace, claim)).toBe('admitted')
    await vi.advanceTimersByTimeAsync(5_001)
  }
}

it('accepts 2,000 commands of one person per hour, and still answers repeats of those', async () => {
  const pace = new CommandRateLimiter()
  await sendAll(pace, [member('ana')])
  expect(await send(pace, member('ana'))).toMatchObject({
    code: 'too-fast',
    retryAfter: expect.toSatisfy((s) => s > 3_000),
  })
  expect(await send(pace, member('ana'), 'board', true)).toBe('admitted')
  expect(await send(pace, member('bo'))).toBe('admitted')
  expect(await send(pace, member('ana'), 'another')).toBe('admitted')
  await vi.advanceTimersByTimeAsync(3_600_000)
  expect(await send(pace, member('ana'))).toBe('admitted')
})

it("keeps one person with many guests from filling a board's log; members can continue", async () => {
  const pace = new CommandRateLimiter()
  await sendAll(
    pace,
    Array.from({ length: 10 }, (_, at) => guest(`guest-${at}`)),
  )
  const refused = await send(pace, guest('guest-10'))
  expect(refused).toMatchObject({ code: 'too-fast', message: expect.stringMatching(/Sign in to go on/) })
  expect(await send(pace, member('ana'))).toBe('admitted')
  expect(await send(pace, guest('guest-10'), 'another')).toBe('admitted')
  await vi.advanceTimersByTimeAsync(600_000)
  expect(await send(pace, guest('guest-10'))).toBe('admitted')
})

it('keeps one address from using up the limit for all guests of a board', async () => {
  const pace = new CommandRateLimiter()
  const from = async (name: string, address: string) => {
    const admitted = await pace.admit('board', { ...vote(guest(name)), from: address } as BoardRequest, false)
    return admitted.ok ? 'admitted' : admitted.failure.code
  }
  for (let count = 0; count < 10_000; count++) await from(`guest-${count % 100}`, `2001:db8::${count % 7}`)
  expect(await from('one-more', '2001:db8::9')).toBe('too-fast')
  expect(await from('elsewhere', '192.0.2.1')).toBe('admitted')
})

it('does not let repeated joins use up what all guests may send', async () => {
  const pace = new CommandRateLimiter()
  for (let count = 0; count < 20_000; count++) {
    const claim = guest(`guest ${count % 50}`)
    await pace.admit('board', { type: 'join', claim, id: 'j', name: 'Bo', again: true, browser: null }, false)
  }

  expect(await send(pace, guest('ana'))).toBe('admitted')
})
