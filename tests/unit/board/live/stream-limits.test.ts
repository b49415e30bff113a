import { expect, it } from 'vitest'
import { StreamLimits } from '#domains/board/live/stream-limits'

const nobody = { sessionId: null, who: null, guest: null }
const bo = { ...nobody, guest: 'bo' }
const ana = {
  sessionId: 's',
  who: { personId: 'ana', name: 'Ana', organizer: false, moderator: false, going: false, nameHidden: false },
  guest: 'bo',
}

it('allows 20 streams per person from any address, and a new one for each that ends', () => {
  const limits = new StreamLimits()
  const taken = Array.from({ length: 20 }, (_, at) => limits.take(bo, `192.0.2.${at}`))
  expect(taken.every((one) => one.ok)).toBe(true)
  expect(limits.take(bo, '192.0.2.99')).toMatchObject({ failure: { kind: 'limited', retryAfter: 10 } })
  expect(limits.take(ana, '192.0.2.1').ok).toBe(true)
  const [first] = taken
  if (first?.ok) for (const end of [first.value, first.value]) end()
  expect([limits.take(bo, '192.0.2.1').ok, limits.take(bo, '192.0.2.1').ok]).toEqual([true, false])
})

it('allows 1,500 streams per address for unknown viewers, not counting known people', () => {
  const limits = new StreamLimits()
  limits.take(bo, '2001:db8::1')
  const open = Array.from({ length: 1_500 }, (_, at) => limits.take(nobody, `2001:db8::${(at + 1).toString(16)}`))
  expect(open.every((one) => one.ok)).toBe(true)
  expect(limits.take(nobody, '2001:db8::ffff')).toMatchObject({ failure: { code: 'too-many-streams' } })
  expect([limits.take(bo, '2001:db8::1').ok, limits.take(nobody, '2001:db8:0:1::1').ok]).toEqual([true, true])
})

it('allows 3,000 streams per address for all guests together', () => {
  const limits = new StreamLimits()
  const guest = (at: number) => ({ ...nobody, guest: `guest-${Math.floor(at / 20)}` })
  const open = Array.from({ length: 3_000 }, (_, at) => limits.take(guest(at), '192.0.2.1'))
  expect(open.every((one) => one.ok)).toBe(true)
  expect(limits.take(bo, '192.0.2.1')).toMatchObject({ failure: { code: 'too-many-streams' } })
  expect([limits.take(ana, '192.0.2.1').ok, limits.take(bo, '192.0.2.2').ok]).toEqual([true, true])
  const [first] = open
  if (first?.ok) first.value()
  expect([limits.take(bo, '192.0.2.1').ok, limits.take(bo, '192.0.2.1').ok]).toEqual([true, false])
})
