import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createPracticeServer } from '#components/board/live/practice-server.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import { applyPatch, type ViewPatch } from '#domains/board/view/patch'
import { newPracticeBoard } from '#domains/board/view/practice-board-simulation'
import type { BoardView } from '#domains/board/view/view'
import { defaultBoard } from '#domains/site/schema-board-defaults'
import { newId } from '#lib/ids'

beforeEach(() => vi.useFakeTimers({ now: Date.UTC(2026, 3, 1, 12) }))
afterEach(() => vi.useRealTimers())

/** A practice board, and what its page shows from its frames alone. */
function practise(
  backend = createPracticeServer(newPracticeBoard('Mo', defaultBoard, Date.now())),
  kind: 'moderator' | 'public' = 'moderator',
) {
  const server = backend.serverFor(kind)
  const seen: { view: BoardView | null; frames: number } = { view: null, frames: 0 }
  const stream = server.open(null)
  const on = <T>(name: string, take: (data: T) => void) =>
    stream.addEventListener(name, ({ data }) => {
      seen.frames += 1
      take(JSON.parse(String(data)) as T)
    })
  on<{ view: BoardView }>('snapshot', ({ view }) => {
    seen.view = view
  })
  on<ViewPatch>('patch', (patch) => {
    const next = seen.view && applyPatch(seen.view, patch)
    if (!next || next === 'gap') throw new Error('The ranges of the patches do not join.')
    seen.view = next
  })
  on('presence', () => undefined)
  const send = (order: object) => server.send({ id: newId(), ...order } as BoardCommand)
  return { backend, server, seen, stream, send }
}

describe('a practice board', () => {
  it('plays a whole meeting: topics are proposed, votes cast, time runs out, and the outcome takes effect', async () => {
    const { server, seen, send } = practise()
    await vi.advanceTimersByTimeAsync(30_000)
    expect(seen.view?.topics.length).toBeGreaterThan(3)
    await send({ type: 'set-phase', phase: 'voting' })
    await vi.advanceTimersByTimeAsync(90_000)
    expect(seen.view?.done).toBeGreaterThan(6)
    await send({ type: 'set-phase', phase: 'discussing' })
    const topicId = seen.view?.topics[0]?.id
    expect(await send({ type: 'start-topic', topicId })).toMatchObject({ kind: 'saved' })
    await vi.advanceTimersByTimeAsync(21_000)
    expect(seen.view?.round).toMatchObject({ open: true, headCount: 8 })
    await vi.advanceTimersByTimeAsync(26_000)
    expect(seen.view?.acts.some(({ kind }) => kind.startsWith('vote-'))).toBe(true)
    const {
      me: _me,
      kind: _kind,
      present: _p,
      here: _h,
      now: _now,
      going: _g,
      checkedIn: _checkedIn,
      joinCode: _c,
      ...whole
    } = await server.read()
    expect(seen.view).toEqual(whole)
  })

  it('refuses the same commands as any board, with the same messages', async () => {
    const { send } = practise()
    const answer = await send({ type: 'start-topic', topicId: newId() })
    expect(answer).toMatchObject({ kind: 'refused', refusal: { code: 'not-discussing' } })
  })

  it('goes on for the wall, which gets the public view', async () => {
    const { backend, stream, send } = practise()
    await vi.advanceTimersByTimeAsync(0)
    await send({ type: 'set-phase', phase: 'discussing' })
    await send({ type: 'start-topic', topicId: backend.snapshot('moderator').view.topics[0]?.id })
    const { seen } = practise(backend, 'public')
    stream.close()
    await vi.advanceTimersByTimeAsync(21_000)
    expect(seen.view).toMatchObject({ round: { open: true }, people: [] })
    expect(seen.view).toEqual(backend.snapshot('public').view)
  })

  it('pauses while no one looks at it', async () => {
    const { server, seen, stream } = practise()
    await vi.advanceTimersByTimeAsync(5_000)
    stream.close()
    const { version } = await server.read()
    const { frames } = seen
    await vi.advanceTimersByTimeAsync(60_000)
    expect(seen.frames).toBe(frames)
    expect((await server.read()).version).toBe(version)
    expect(vi.getTimerCount()).toBe(0)
  })
})
