import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  type ConnectionState,
  createEventStreamConnection,
  type EventStream,
  silenceTimeoutMs,
} from '#components/board/live/event-stream-connection.ts'

type Heard = Parameters<EventStream['addEventListener']>[1]

function aLine(visible = true) {
  const opened: { since: string | null; closed: boolean; say(name: string, data?: string, id?: string): void }[] = []
  const states: ConnectionState[] = []
  const frames: string[] = []
  const connection = createEventStreamConnection({
    place: '7.public',
    open(since) {
      const heard = new Map<string, Heard>()
      const stream = {
        since,
        closed: false,
        say: (name: string, data = '', lastEventId = '') => heard.get(name)?.({ data, lastEventId }),
      }
      opened.push(stream)
      return {
        addEventListener: (name, listener) => void heard.set(name, listener),
        close: () => {
          stream.closed = true
        },
      }
    },
    onFrame: (name, data) => frames.push(`${name} ${data}`),
    onState: (state) => states.push(state),
    isUrgent: () => visible,
  })
  const last = () => {
    const stream = opened.at(-1)
    if (!stream) throw new Error('No stream was opened.')
    return stream
  }
  return { connection, opened, states, frames, last }
}

describe('the connection', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    vi.spyOn(Math, 'random').mockReturnValue(0.5)
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.restoreAllMocks()
  })

  it("starts at the page's version, so that it never shows an earlier state", () => {
    const { connection, last } = aLine()
    connection.start()
    expect(last().since).toBe('7.public')
  })

  it('is live once a frame has arrived', () => {
    const { connection, last, states, frames } = aLine()
    connection.start()
    last().say('beat', '{"now":1}')
    expect([states, frames]).toEqual([['connecting', 'live'], ['beat {"now":1}']])
  })

  it('resumes where it was, also after an error that closes the stream for good', () => {
    const { connection, last, opened, states } = aLine()
    connection.start()
    last().say('patch', '{}', '7.participant')
    last().say('error')
    expect([opened[0]?.closed, states.at(-1)]).toEqual([true, 'reconnecting'])
    vi.advanceTimersByTime(1_000)
    expect([opened.length, last().since]).toEqual([2, '7.participant'])
  })

  it('reconnects if the line is silent for too long', () => {
    const { connection, opened, last } = aLine()
    connection.start()
    last().say('beat')
    vi.advanceTimersByTime(silenceTimeoutMs - 1)
    expect(opened).toHaveLength(1)
    vi.advanceTimersByTime(2_000)
    expect(opened).toHaveLength(2)
  })

  describe('with a pulse', () => {
    /** A live stream whose server has promised a pulse every two seconds. */
    function pulsing(spreadMs = 0) {
      const line = aLine()
      const pulse = (nextMs: number | null = 2_000) => line.last().say('pulse', JSON.stringify({ nextMs, spreadMs }))
      line.connection.start()
      line.last().say('patch', '{}', '8.public')
      pulse()
      return { ...line, pulse }
    }

    it('stops saying live after five silent seconds, and resumes on a new stream', () => {
      const { opened, last, states } = pulsing()
      vi.advanceTimersByTime(4_999)
      expect([opened.length, states.at(-1)]).toEqual([1, 'live'])
      vi.advanceTimersByTime(2)
      expect([opened.length, states.at(-1), last().since]).toEqual([2, 'reconnecting', '8.public'])
      last().say('beat')
      expect([opened.map(({ closed }) => closed), states.at(-1)]).toEqual([[true, false], 'live'])
    })

    it('stays live if one pulse is late', () => {
      const { opened, states, pulse } = pulsing()
      for (const gap of [2_000, 4_400, 0, 1_600]) {
        vi.advanceTimersByTime(gap)
        pulse()
      }
      expect([opened.length, states.includes('reconnecting')]).toEqual([1, false])
    })

    it('first reads the frames that waited behind a blocked page or a throttled timer', () => {
      const { opened, states, pulse } = pulsing()
      // The overdue timer runs before them.
      vi.advanceTimersToNextTimer()
      pulse()
      vi.advanceTimersByTime(4_000)
      expect([opened.length, states.includes('reconnecting')]).toEqual([1, false])
    })

    it('gives the next stream time for a slow snapshot, also at a server without a pulse', () => {
      const { connection, opened, last, states } = pulsing()
      connection.restart(true)
      last().say('beat')
      vi.advanceTimersByTime(silenceTimeoutMs - 1)
      expect([opened.length, states.at(-1)]).toEqual([2, 'live'])
    })

    it('is patient again after the last pulse', () => {
      const { opened, states, pulse } = pulsing()
      pulse(null)
      vi.advanceTimersByTime(silenceTimeoutMs - 1)
      expect([opened.length, states.at(-1)]).toEqual([1, 'live'])
    })

    it('keeps the silent stream, and goes on with it if the server was only busy', () => {
      const { opened, states, frames } = pulsing()
      vi.advanceTimersByTime(30_000)
      expect(opened.filter(({ closed }) => !closed)).toHaveLength(3)
      opened[0]?.say('patch', 'late', '9.public')
      expect([opened.filter(({ closed }) => !closed), states.at(-1)]).toEqual([[opened[0]], 'live'])
      expect(frames.at(-1)).toBe('patch late')
    })

    it('goes on trying if the silent stream and the attempts fail', () => {
      const { opened, last } = pulsing()
      vi.advanceTimersByTime(5_001)
      last().say('error')
      vi.advanceTimersByTime(1_000)
      for (const stream of opened) stream.say('error')
      vi.advanceTimersByTime(400)
      expect(opened.map(({ closed }) => closed)).toEqual([true, true, true, false])
    })

    it('spreads the attempts of a crowd whose server stands still', () => {
      const crowd = Array.from({ length: 200 }, () => pulsing(10_000))
      let drawn = 0
      vi.spyOn(Math, 'random').mockImplementation(() => (drawn++ % 200) / 200)
      const attempts = () => crowd.reduce((sum, { opened }) => sum + opened.length - 1, 0)
      for (let second = 0; second < 60; second++) {
        const before = attempts()
        vi.advanceTimersByTime(1_000)
        expect(attempts() - before).toBeLessThanOrEqual(21)
      }
      expect(Math.min(...crowd.map(({ opened }) => opened.length))).toBeGreaterThan(3)
    })
  })

  it('waits longer after each failure, and starts over after a success', () => {
    const { connection, opened, last } = aLine()
    connection.start()
    for (let failure = 0; failure < 4; failure++) {
      last().say('error')
      vi.advanceTimersByTime(400 * 2 ** failure - 1)
      expect(opened).toHaveLength(failure + 1)
      vi.advanceTimersByTime(1)
    }
    last().say('beat')
    last().say('error')
    vi.advanceTimersByTime(400)
    expect(opened).toHaveLength(6)
  })

  it('says at once that the network is gone, and tries again after a pause', () => {
    const { connection, opened, last, states } = aLine()
    connection.start()
    last().say('beat')
    connection.handleOffline()
    expect([last().closed, opened.length, states.at(-1)]).toEqual([true, 1, 'reconnecting'])
    vi.advanceTimersByTime(400)
    expect(opened).toHaveLength(2)
    connection.sleep()
    connection.handleOffline()
    vi.advanceTimersByTime(120_000)
    expect([opened.length, states.at(-1)]).toEqual([2, 'asleep'])
  })

  it('asks for a snapshot after a gap', () => {
    const { connection, last } = aLine()
    connection.start()
    last().say('patch', '{}', '7.public')
    connection.restart(true)
    expect(last().since).toBeNull()
  })

  it('closes the stream while it sleeps, and ignores what still arrives', () => {
    const { connection, last, opened, states, frames } = aLine()
    connection.start()
    const first = last()
    connection.sleep()
    first.say('beat', 'late')
    vi.advanceTimersByTime(120_000)
    expect([first.closed, opened.length, states.at(-1), frames]).toEqual([true, 1, 'asleep', []])
    connection.wake()
    expect(opened).toHaveLength(2)
  })

  it('does not trust its stream after waking up, and tries several within two seconds', () => {
    const { connection, last, opened, states } = aLine()
    connection.start()
    last().say('patch', '{}', '8.public')
    connection.wake()
    expect([opened[0]?.closed, last().since, states.at(-1)]).toEqual([true, '8.public', 'connecting'])
    vi.advanceTimersByTime(2_000)
    expect(opened.map(({ closed }) => closed)).toEqual([true, false, true, true, true, false])
    last().say('beat')
    expect([opened.filter(({ closed }) => !closed), states.at(-1)]).toEqual([[last()], 'live'])
  })

  it.each([0, 0.5, 0.999])(
    'tries at least every five seconds while visible, however attempts fail (chance %f)',
    (chance) => {
      vi.spyOn(Math, 'random').mockReturnValue(chance)
      const { connection, last, opened } = aLine()
      connection.start()
      for (let attempts = 1; attempts < 30; attempts++) {
        const began = Date.now()
        // Some fail at once, some late, and some never answer.
        vi.advanceTimersByTime(attempts % 3 === 1 ? 3_900 : 0)
        if (attempts % 3 < 2) last().say('error')
        while (opened.length === attempts) vi.advanceTimersToNextTimer()
        expect(Date.now() - began).toBeLessThanOrEqual(5_000)
        expect(opened.filter(({ closed }) => !closed).length).toBeLessThanOrEqual(2)
      }
    },
  )

  it('tries less often while hidden', () => {
    const { connection, opened } = aLine(false)
    connection.start()
    vi.advanceTimersByTime(20_000)
    expect(opened).toHaveLength(1)
  })

  it('takes a slow attempt that answers before the next one', () => {
    const { connection, opened, frames, states } = aLine()
    connection.start()
    vi.advanceTimersByTime(5_000)
    opened[0]?.say('beat', 'slow')
    opened[1]?.say('beat', 'second')
    expect([opened.map(({ closed }) => closed), frames, states.at(-1)]).toEqual([[false, true], ['beat slow'], 'live'])
  })

  it('reconnects after the server says goodbye', () => {
    const { connection, last, opened } = aLine()
    connection.start()
    last().say('bye', '{"reason":"restart"}')
    vi.advanceTimersByTime(1_000)
    expect(opened).toHaveLength(2)
  })
})
