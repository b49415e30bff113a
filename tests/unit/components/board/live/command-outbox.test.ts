import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  createCommandOutbox,
  type OutboxOptions,
  type PendingCommand,
  type SendResult,
} from '#components/board/live/command-outbox.ts'
import { createCommandStorage } from '#components/board/live/command-storage.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'

const vote = (id: string): BoardCommand => ({ id, type: 'vote', topicId: 'tea' })
const saved = (version: number): SendResult => ({ kind: 'saved', version })
const again = (afterMs: number | null = null): SendResult => ({ kind: 'again', afterMs })

/** The storage of one viewer's page. `who` is null for a visitor. */
const storageOf = (who: () => string | null = () => 'ana') =>
  createCommandStorage('board', () => [who()].flatMap((id) => (id ? { id, isSignedIn: false } : [])))

function anOutbox(answers: SendResult[], more: Partial<OutboxOptions> = {}) {
  const sent: string[] = []
  const refused: string[] = []
  let shown: readonly PendingCommand[] = []
  const outbox = createCommandOutbox({
    waitForPaint: async () => undefined,
    send: async ({ id }) => {
      sent.push(id)
      return answers.shift() ?? saved(9)
    },
    onChange: (pending) => {
      shown = pending
    },
    onRefused: (_item, { code }) => void refused.push(code),
    onSaved: () => undefined,
    storage: storageOf(),
    ...more,
  })
  return { outbox, sent, refused, states: () => shown.map(({ state }) => state) }
}

describe('the outbox', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    vi.stubGlobal('window', {})
    vi.stubGlobal('localStorage', aStorage())
    vi.stubGlobal('sessionStorage', aStorage())
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  it('sends commands one after another, in order', async () => {
    const { outbox, sent, states } = anOutbox([])
    outbox.start()
    const both = Promise.all([outbox.add(vote('a'), 'x'), outbox.add(vote('b'), 'x')])
    expect(states()).toEqual(['waiting', 'waiting'])
    await Promise.resolve()
    expect(states()).toEqual(['sending', 'waiting'])
    expect(await both).toEqual([{ ok: true }, { ok: true }])
    expect(sent).toEqual(['a', 'b'])
  })

  it('stores a command before it is shown, and sends it only then', async () => {
    const { promise, resolve } = Promise.withResolvers<void>()
    const { outbox, sent, states } = anOutbox([], { waitForPaint: () => promise })
    outbox.start()
    const done = outbox.add(vote('a'), 'x')
    await vi.advanceTimersByTimeAsync(1_000)
    expect([states(), sent]).toEqual([['waiting'], []])
    expect(anOutbox([]).outbox.list()).toMatchObject([{ command: { id: 'a' } }])
    resolve()
    expect(await done).toEqual({ ok: true })
    expect(sent).toEqual(['a'])
  })

  it('plans no retry for a command that is lost after the stop', async () => {
    const { promise, resolve } = Promise.withResolvers<SendResult>()
    const { outbox, states } = anOutbox([], { send: () => promise })
    outbox.start()
    void outbox.add(vote('a'), 'x')
    await vi.advanceTimersByTimeAsync(0)

    outbox.stop()
    resolve(again())
    await vi.advanceTimersByTimeAsync(0)

    expect([states(), vi.getTimerCount()]).toEqual([['waiting'], 0])
  })

  it('keeps a lost command in its place, and sends it again with the same id', async () => {
    const { outbox, sent, states } = anOutbox([again(), again(), saved(1)])
    outbox.start()
    void outbox.add(vote('a'), 'x')
    void outbox.add(vote('b'), 'x')
    await vi.advanceTimersByTimeAsync(5)
    expect(states()).toEqual(['waiting', 'waiting'])
    await vi.advanceTimersByTimeAsync(10_000)
    expect(sent).toEqual(['a', 'a', 'a', 'b'])
  })

  it('waits as long as the server asked for, but not after the connection is back', async () => {
    const { outbox, sent } = anOutbox([again(5_000), again(5_000)])
    outbox.start()
    void outbox.add(vote('a'), 'x')
    await vi.advanceTimersByTimeAsync(4_900)
    expect(sent).toHaveLength(1)
    await vi.advanceTimersByTimeAsync(200)
    expect(sent).toHaveLength(2)
    outbox.retryNow()
    await vi.advanceTimersByTimeAsync(1)
    expect(sent).toHaveLength(3)
  })

  it('shows at the top of the board why a command of the previous page was refused, since its place may be gone', async () => {
    const first = anOutbox([])
    void first.outbox.add(vote('a'), 'propose dialog')
    const no: SendResult = { kind: 'refused', refusal: { code: 'no-votes-left', message: 'None left.' } }
    const places: string[] = []
    const { outbox } = anOutbox([no, no], {
      onRefused: ({ place }) => {
        places.push(place)
        return false
      },
    })
    outbox.start()
    await outbox.add(vote('b'), 'topic tea')
    expect(places).toEqual(['board', 'topic tea'])
  })

  it('removes a refused command, explains why, and continues', async () => {
    const no: SendResult = { kind: 'refused', refusal: { code: 'no-votes-left', message: 'None left.' } }
    const { outbox, sent, refused, states } = anOutbox([no, saved(1)])
    outbox.start()
    const first = outbox.add(vote('a'), 'x')
    void outbox.add(vote('b'), 'x')
    expect(await first).toMatchObject({ ok: false, refusal: { code: 'no-votes-left' } })
    await vi.advanceTimersByTimeAsync(1)
    expect([refused, sent, states()]).toEqual([['no-votes-left'], ['a', 'b'], ['saved']])
  })

  it('shows a saved command on top of the view until the view contains it', async () => {
    const { outbox } = anOutbox([saved(5)])
    outbox.start()
    await outbox.add(vote('a'), 'x')
    outbox.dropConfirmed(4)
    expect(outbox.list()).toHaveLength(1)
    outbox.dropConfirmed(5)
    expect(outbox.list()).toHaveLength(0)
  })

  it("gives no one else's unsent commands to a person, and stores none for unknown visitors", async () => {
    let who: string | null = null
    const before = anOutbox([again(60_000)], { storage: storageOf(() => who) })
    before.outbox.start()
    void before.outbox.add(vote('a'), 'x')
    await vi.advanceTimersByTimeAsync(5)
    expect(anOutbox([], { storage: storageOf(() => who) }).outbox.list()).toEqual([])
    who = 'ana'
    void before.outbox.add(vote('b'), 'x')
    before.outbox.stop()
    const left = (name: string) => anOutbox([], { storage: storageOf(() => name) }).outbox.list()
    expect([left('bo').length, left('ana').map(({ command }) => command.id)]).toEqual([0, ['a', 'b']])
  })

  it('continues with unsaved commands after a reload', async () => {
    const before = anOutbox([saved(1), again(60_000)])
    before.outbox.start()
    void before.outbox.add(vote('a'), 'x')
    void before.outbox.add(vote('b'), 'x')
    await vi.advanceTimersByTimeAsync(5)
    before.outbox.stop()
    const after = anOutbox([])
    expect(after.outbox.list().map(({ command, state }) => [command.id, state])).toEqual([['b', 'waiting']])
    after.outbox.start()
    await vi.advanceTimersByTimeAsync(5)
    expect([after.sent, Object.keys(localStorage)]).toEqual([['b'], []])
  })

  it('keeps votes and other commands in their order over a reload, and leaves another tab’s votes alone', async () => {
    const [one, other] = [anOutbox([]), anOutbox([])]
    void one.outbox.add(vote('a'), 'x')
    await vi.advanceTimersByTimeAsync(1)
    void one.outbox.add({ id: 'b', type: 'set-done', done: true }, 'x')
    await vi.advanceTimersByTimeAsync(1)
    void one.outbox.add(vote('c'), 'x')

    const ownTab = sessionStorage
    vi.stubGlobal('sessionStorage', aStorage())
    other.outbox.start()
    await other.outbox.add(vote('d'), 'x')
    vi.stubGlobal('sessionStorage', ownTab)

    const { outbox } = anOutbox([])
    expect(outbox.list().map(({ command }) => command.id)).toEqual(['a', 'b', 'c'])
  })
})
