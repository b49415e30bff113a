import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createBoardAutoJoiner } from '#components/board/live/auto-join.ts'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import { createBoardStore } from '#components/board/live/store.ts'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, noon } from '#tests/unit/board/boards'

const unreachable: Outcome = { ok: false, refusal: { code: 'unreachable', message: 'Not now.' } }
const justCame = { code: 'join-first', message: 'Join first.' }

const setVisibility = (visibilityState: string) => void vi.stubGlobal('document', { visibilityState })
beforeEach(() => setVisibility('visible'))
afterEach(() => void vi.unstubAllGlobals())

/** The page of Bo, a member, before the meeting. It gets these answers in turn, the last one repeatedly. */
function aPage(answers: Outcome[], who: 'a member' | 'a visitor' | 'joined' = 'a member') {
  const board = aBoard()
  const viewer = {
    member: who === 'a visitor' ? null : { id: 'person-bo', name: 'Bo' },
    moderator: false,
    going: false,
  }
  const me = who === 'joined' ? privateViewOfParticipant(board, 'bo', false) : null
  const store = createBoardStore({ view: viewBoard(board, 'public'), me, present: 0 }, viewer, () => noon)
  const joins: string[] = []
  const join = async ({ name }: { name: string }) => {
    joins.push(name)
    return (answers.length > 1 ? answers.shift() : answers[0]) ?? { ok: true as const }
  }
  return {
    joins,
    store,
    ...createBoardAutoJoiner(
      { join },
      store,
      () => undefined,
      () => noon,
    ),
  }
}

it('joins once, with the first letter of a topic, but not by viewing', async () => {
  const { join, joins } = aPage([{ ok: true }])
  await join()
  expect(joins).toEqual([])
  await Promise.all([join(true), join(true)])
  await join(true)
  expect(joins).toEqual(['Bo'])
  for (const who of ['a visitor', 'joined'] as const) {
    const other = aPage([{ ok: true }], who)
    await other.join(true)
    expect(other.joins).toEqual([])
  }
})

it("joins viewers during the event's time, even before a phase is opened", async () => {
  const minutes = (count: number) => new Date(noon + count * 60_000).toISOString()
  const event = {
    title: 'May',
    hasTime: true,
    timeZone: 'UTC',
    offsets: { firstMs: 0, changes: [] },
    endsAt: minutes(60),
  }
  const early = aPage([{ ok: true }])
  early.store.setPresence({ present: 0, away: false, meeting: { ...event, startsAt: minutes(16) } })
  await early.join()
  expect(early.joins).toEqual([])
  early.store.setPresence({ present: 0, away: false, meeting: { ...event, startsAt: minutes(15) } })
  await early.join()
  expect(early.joins).toEqual(['Bo'])
})

it('tries again with the next letter while the site is unreachable, and stops after a refusal', async () => {
  const away = aPage([...Array.from({ length: 9 }, () => unreachable), { ok: true }])
  for (let letter = 0; letter < 12; letter++) await away.join(true)
  expect(away.joins).toHaveLength(10)
  const refused = aPage([{ ok: false, refusal: { code: 'board-locked', message: 'Locked.' } }])
  for (let letter = 0; letter < 12; letter++) await refused.join(true)
  expect(refused.joins).toHaveLength(3)
})

it('joins first if an anonymous topic was sent before its author had joined, and sends it again', async () => {
  const { handleRefusal, joins } = aPage([{ ok: true }])
  expect(handleRefusal(justCame).message).toContain('You just joined')
  expect(joins).toEqual(['Bo'])
})

describe('taking part', () => {
  const minute = 60_000
  const bo = { id: 'person-bo', name: 'Bo' }

  /** Bo's open board, of an event that starts in so many minutes. `sent` says of each join whether it counts. */
  function anOpenBoard({ startsIn = 0, member = true, joined = true, hasTime = true, view = {}, me = {} } = {}) {
    const board = aBoard()
    const page = { now: noon, answer: { ok: true } as Outcome, sent: [] as string[], bodies: [] as object[] }
    const meetingIn = (minutes: number) => ({
      ...{ title: 'May', hasTime, timeZone: 'UTC', offsets: { firstMs: 0, changes: [] } },
      startsAt: new Date(noon + minutes * minute).toISOString(),
      endsAt: new Date(noon + (minutes + 60) * minute).toISOString(),
    })
    const own = privateViewOfParticipant(board, 'bo', false)
    const first = {
      view: { ...viewBoard(board, 'public'), ...view },
      me: joined && own ? { ...own, ...me } : null,
      present: 0,
      meeting: meetingIn(startsIn),
    }

    const now = () => page.now
    const store = createBoardStore(first, { member: member ? bo : null, moderator: false, going: false }, now)
    const server = {
      async join(body: { watching?: true }) {
        page.bodies.push(body)
        page.sent.push(body.watching ? 'watches' : 'takes part')
        return page.answer
      },
    }
    const moveTo = (minutes: number) => store.setPresence({ present: 0, away: false, meeting: meetingIn(minutes) })
    return Object.assign(
      page,
      { moveTo },
      createBoardAutoJoiner(server, store, () => undefined, now),
    )
  }

  it.each([
    ['a member who is new to the board', { joined: false }],
    ['a member who voted at home', {}],
    ['a guest who gave their name at home', { member: false }],
    ['a checked-in guest, for whose locked phone votes must wait', { me: { tookPart: true } }],
  ])('takes one request for %s', async (_who, setting) => {
    const { join, sent } = anOpenBoard(setting)
    await Promise.all([join(), join(true)])
    await join()
    expect(sent).toEqual(['takes part'])
  })

  it.each([
    ['for a visitor who hasn’t joined', { member: false, joined: false }],
    ['for someone who was removed', { me: { removed: true } }],
    ['while voting days ahead', { startsIn: 3_000, view: { stage: 'running', phase: 'voting' } }],
    ['after the event', { startsIn: -61 }],
    ['on a closed board', { view: { stage: 'closed', phase: 'closed' } }],
    ['at a canceled event', { view: { cancelled: true } }],
    ['on the day of an event without a time, until its board runs', { startsIn: -30, hasTime: false }],
  ])('does not happen %s', async (_when, setting) => {
    const { join, sent } = anOpenBoard(setting)
    await join()
    expect(sent).toEqual([])
  })

  it.each([
    [{ joined: false }, { member: true }],
    [{ member: false }, { again: true }],
  ])('can add no one but a member: %o sends %o', async (setting, guard) => {
    const { join, bodies } = anOpenBoard(setting)
    await join()
    expect(bodies).toEqual([{ id: expect.any(String), name: expect.any(String), ...guard }])
  })

  it('waits until a hidden tab is visible', async () => {
    const { join, sent } = anOpenBoard({ joined: false })
    setVisibility('hidden')
    await join()
    expect(sent).toEqual(['watches'])

    setVisibility('visible')
    await join()
    expect(sent).toEqual(['watches', 'takes part'])
  })

  it('happens in an early discussion, and again once the server surely has the event as live', async () => {
    const page = anOpenBoard({ startsIn: 20, view: { stage: 'running', phase: 'discussing' } })
    await page.join()
    page.now += 5 * minute
    await page.join()
    expect(page.sent).toHaveLength(1)

    page.now += 2_000
    await page.join()
    expect(page.sent).toHaveLength(2)
  })

  it('happens again on a page that stayed open while the event was postponed', async () => {
    const page = anOpenBoard()
    await page.join()
    page.moveTo(120)
    await page.join()
    page.now += 120 * minute
    await page.join()
    expect(page.sent).toEqual(['takes part', 'takes part'])
  })

  it.each(['unreachable', 'board-overloaded'])('is tried again after “%s”, with growing pauses', async (code) => {
    const page = anOpenBoard()
    page.answer = { ok: false, refusal: { code, message: 'Not now.' } }
    for (; page.now < noon + 10_000; page.now += 500) await page.join()
    expect(page.sent).toHaveLength(4)

    page.answer = { ok: true }
    for (; page.now < noon + 2 * minute; page.now += 500) await page.join()
    expect(page.sent).toHaveLength(5)
  })
})
