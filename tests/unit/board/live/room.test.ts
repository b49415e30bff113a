import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Reader } from '#domains/board/live/reader'
import { Room } from '#domains/board/live/room'
import type { Board, Id } from '#domains/board/model/state'
import type { Identity } from '#domains/board/store/identities'
import type { StreamPosition } from '#domains/board/view/stream-position'
import { Presence } from '#domains/board/write/presence-tracker'
import { aBoard, act, by, minutes, noon, site, withTopics } from '#tests/unit/board/boards'

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

/** A room that has this board as its latest state, and so never reads the database. */
function roomWith(board: Board): Room {
  const room = new Room('board', new Presence())
  vi.spyOn(room.live, 'isStale', 'get').mockReturnValue(false)
  room.live.accept(board)
  return room
}

/** A guest or an anonymous viewer starts reading. `sent` returns everything that they got. */
function enter(
  room: Room,
  guest: Id | null,
  place: StreamPosition | null = null,
  who: Identity | null = null,
): { reader: Reader; sent: () => string } {
  const parts: string[] = []
  const write = (bytes: Uint8Array) => void parts.push(new TextDecoder().decode(bytes))
  const sink = { write, backlog: () => 0, end: () => undefined, drop: () => undefined }
  return { reader: room.enter({ sessionId: null, who, guest }, sink, place), sent: () => parts.join('') }
}

/** The room gets a new state and sends it to all readers. */
function told(room: Room, board: Board): void {
  room.live.accept(board)
  vi.advanceTimersByTime(1_000)
}

it('sends a lone change without waiting for a timer, and collects those that follow it', async () => {
  const first = withTopics()
  const room = roomWith(aBoard())
  const ana = enter(room, 'ana')
  const countPatches = () => ana.sent().match(/event: patch/g)?.length

  room.live.accept(first)
  await Promise.resolve()
  expect(countPatches()).toBe(1)

  const second = act(first, by('bo'), { type: 'vote', topicId: 'tea' })
  for (const board of [second, act(second, by('bo'), { type: 'vote', topicId: 'naps' })]) {
    room.live.accept(board)
    await Promise.resolve()
  }
  expect(countPatches()).toBe(1)

  vi.advanceTimersByTime(1_000)
  expect(countPatches()).toBe(2)
})

describe('a kind of view without readers', () => {
  // Ana stays. The only wall screen is switched off before Tea is hidden, and on again while later changes have not
  // been sent yet.
  const before = aBoard()
  const hidden = act(withTopics(before), by('mo'), { type: 'hide', what: 'topic', targetId: 'tea' })
  const more = act(hidden, by('bo'), { type: 'propose', id: 'cats', title: 'Cats', details: '' })

  function switchedOn(place: StreamPosition | null): { ana: string; wall: string } {
    const room = roomWith(before)
    const ana = enter(room, 'ana')
    const wall = enter(room, null)
    told(room, withTopics(before))
    expect(wall.sent()).toContain('Tea')
    room.leave(wall.reader)
    told(room, hidden)
    room.live.accept(more)
    const again = enter(room, null, place)
    const first = again.sent()
    vi.advanceTimersByTime(1_000)
    // From here on, it gets every change like the others.
    expect(again.sent()).toContain('Cats')
    expect(ana.sent().match(/event: patch/g)).toHaveLength(3)
    for (const { reader } of [ana, again]) room.leave(reader)
    room.close()
    return { ana: ana.sent(), wall: first }
  }

  it('does not send texts that were hidden in the meantime to new readers', () => {
    const { wall } = switchedOn(null)
    expect(wall).toContain('event: snapshot')
    expect(wall).not.toContain('Tea')
  })

  it('does not send them to readers that resume', () => {
    const { wall } = switchedOn({ version: before.version, kind: 'public' })
    expect(wall).not.toContain('Tea')
  })
})

it('tells a voter that their vote is free once its topic is hidden', () => {
  const voted = act(withTopics(), by('ana'), { type: 'vote', topicId: 'tea' })
  const room = roomWith(voted)
  const ana = enter(room, 'ana')
  expect(ana.sent()).not.toContain('"votesLeft":3')

  told(room, act(voted, by('mo'), { type: 'hide', what: 'topic', targetId: 'tea' }))
  expect(ana.sent()).toContain('"votesLeft":3')
})

it('does not report a missing moderator while one is connected here', () => {
  const room = roomWith(aBoard())
  const ana = enter(room, 'ana')
  const lastSaid = () =>
    JSON.parse(
      ana
        .sent()
        .match(/(?<=event: presence\ndata: ).*/g)
        ?.at(-1) ?? '{}',
    ).away
  room.noteModeratorAway(61_000)
  vi.advanceTimersByTime(1_000)
  expect(lastSaid()).toBe(true)
  const organizer = {
    personId: 'person-olga',
    name: 'Olga',
    nameHidden: false,
    organizer: true,
    moderator: true,
    going: false,
  }
  const olga = enter(room, null, null, organizer)
  vi.advanceTimersByTime(1_000)
  room.noteModeratorAway(71_000)
  vi.advanceTimersByTime(1_000)
  expect([lastSaid(), olga.sent().includes('"away":true')]).toEqual([false, false])
  room.leave(olga.reader)
  room.noteModeratorAway(81_000)
  vi.advanceTimersByTime(1_000)
  expect(lastSaid()).toBe(true)
  room.leave(ana.reader)
  room.close()
})

describe('while only votes change', () => {
  const withCy = act(aBoard(), site, { type: 'join', participantId: 'cy', personId: null, name: 'Cy' })
  const voting = act(withTopics(withCy), by('mo'), { type: 'set-phase', phase: 'voting' })
  const vote = (board: Board, who: Id) => act(board, by(who), { type: 'vote', topicId: 'tea' })
  const ownParts = (sent: string) =>
    [...sent.matchAll(/event: me\ndata: (.*)/g)].map((found) => JSON.parse(found[1] ?? '').me)

  /** A room in which Ana and Cy read, and which has sent Cy's vote. */
  function aRoom() {
    const room = roomWith(voting)
    const [ana, cy] = [enter(room, 'ana'), enter(room, 'cy')]
    const board = vote(voting, 'cy')
    told(room, board)
    onTestFinished(() => room.close())
    return { room, board, ana, cy }
  }

  it('sends each patch to everyone, and their own part to those who voted', () => {
    const { room, board, ana, cy } = aRoom()
    const voted = vote(board, 'ana')
    told(room, voted)
    told(room, act(voted, by('ana'), { type: 'unvote', topicId: 'tea' }))
    expect(ownParts(ana.sent()).map(({ votes }) => votes)).toEqual([[], ['tea'], []])
    expect(ownParts(cy.sent()).map(({ votes }) => votes)).toEqual([[], ['tea']])
    for (const { sent } of [ana, cy]) expect(sent().match(/event: patch/g)).toHaveLength(3)
  })

  it('corrects a reader who entered between a vote and its return', () => {
    const { room, board } = aRoom()
    const voted = vote(board, 'ana')
    room.live.accept(voted)
    const tab = enter(room, 'ana')
    told(room, act(voted, by('ana'), { type: 'unvote', topicId: 'tea' }))
    expect(ownParts(tab.sent()).map(({ votes }) => votes)).toEqual([['tea'], []])
  })

  it('takes the moderator’s view from someone who lost that role', () => {
    const { room, board } = aRoom()
    const who = { personId: 'olga', name: 'Olga', nameHidden: false, organizer: true, moderator: true, going: false }
    const olga = enter(room, null, null, who)
    told(room, vote(board, 'ana'))
    olga.reader.viewer = { ...olga.reader.viewer, who: { ...who, organizer: false, moderator: false } }
    room.refreshAccess()
    vi.advanceTimersByTime(1_000)
    expect(olga.sent().match(/(?<="kind":")\w+(?=","view")/g)).toEqual(['moderator', 'public'])
  })
})

describe('the pulse', () => {
  const pulses = (sent: string) =>
    [...sent.matchAll(/event: pulse\ndata: (.*)/g)].map((found) => JSON.parse(found[1] ?? '').nextMs)
  const meeting = {
    ...{ title: 'Coffee', hasTime: true, timeZone: 'UTC', offsets: { firstMs: 0, changes: [] } },
    ...{ startsAt: new Date(noon).toISOString(), endsAt: new Date(noon + minutes(60)).toISOString() },
  }

  function roomAt(minute: number, board: Board): Room {
    vi.setSystemTime(noon + minutes(minute))
    const room = roomWith(board)
    room.live.meeting = meeting
    onTestFinished(() => room.close())
    return room
  }

  it.each([
    ['days before the meeting', -3_000, aBoard(), []],
    ['during the meeting', 0, aBoard(), [2_000, 2_000]],
    ['after the meeting', 60, aBoard(), []],
    [
      'in a discussion outside of its hour',
      -3_000,
      act(aBoard(), by('mo'), { type: 'set-phase', phase: 'discussing' }),
      [2_000, 2_000],
    ],
    ['on a closed board', 30, act(aBoard(), by('mo'), { type: 'set-phase', phase: 'closed' }), []],
  ])('%s', (_when, minute, board, expected) => {
    const room = roomAt(minute, board)
    const ana = enter(room, 'ana')
    room.pulse()
    expect(pulses(ana.sent())).toEqual(expected)
  })

  it('comes after the snapshot, which may take long on a slow network', () => {
    const { sent } = enter(roomAt(0, aBoard()), 'ana')
    expect(sent().match(/(?<=^event: ).*/gm)).toEqual(['beat', 'snapshot', 'me', 'presence', 'pulse'])
  })

  it('starts for those who came early, and says once that it ends', () => {
    const room = roomAt(-16, aBoard())
    const ana = enter(room, 'ana')
    for (const minute of [-16, -15, 59, 60, 61]) {
      vi.setSystemTime(noon + minutes(minute))
      room.pulse()
    }
    expect(pulses(ana.sent())).toEqual([2_000, 2_000, null])
  })
})

describe('sending changes', () => {
  /** Changes a board at a steady rate for a second. Returns the number of patches, and the longest wait in ms. */
  function play(readers: number, everyMs: number): { patches: number; waitMs: number } {
    let board = aBoard()
    const room = roomWith(board)
    const changedAt: number[] = []
    const found = { patches: 0, waitMs: 0 }
    const idle = { write: () => undefined, backlog: () => 0, end: () => undefined, drop: () => undefined }
    const write = () => {
      const [oldest] = changedAt.splice(0)
      if (oldest === undefined) return
      found.patches += 1
      found.waitMs = Math.max(found.waitMs, performance.now() - oldest)
    }
    for (let at = 0; at < readers; at++)
      room.enter({ sessionId: null, who: null, guest: null }, at === 0 ? { ...idle, write } : idle, null)
    for (let ms = 0; ms < 1_000; ms += everyMs) {
      board = { ...board, version: board.version + 1 }
      changedAt.push(performance.now())
      room.live.accept(board)
      vi.advanceTimersByTime(everyMs)
    }
    room.close()
    return found
  }

  it('sends each of 30 changes a second to 100 readers at once', () => {
    expect(play(100, 34)).toEqual({ patches: 30, waitMs: 0 })
  })

  it.each([
    [17, 1, 25],
    [100, 2, 22],
    [250, 13, 22],
    [500, 7, 21],
    [2_000, 34, 6],
  ])('gathers for %i readers and a change every %i ms', (readers, everyMs, most) => {
    const { patches, waitMs } = play(readers, everyMs)
    expect(patches).toBeLessThanOrEqual(most)
    expect(waitMs).toBeLessThanOrEqual(Math.max(50, readers / 10))
  })
})
