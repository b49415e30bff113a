import { afterEach, describe, expect, it, vi } from 'vitest'
import { leaveBoard } from '#components/board/live/board-http-requests.ts'
import { createBoardLive } from '#components/board/live/live-board.ts'
import { applyEvents, decide } from '#domains/board/decide/decide'
import { type Board, findParticipantByPersonId, type Id } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  by,
  discussingTea,
  minutes,
  noon,
  seconds,
  site,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'

let stopPage: (() => void) | undefined

afterEach(() => {
  stopPage?.()
  stopPage = undefined
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

const board = withTopics()

/** A browser that records its requests: "GET", or the body of a POST. */
function aBrowser(answers: (body: unknown) => Response) {
  const window = new EventTarget()
  const asked: unknown[] = []
  const stream = new EventTarget()
  vi.stubGlobal(
    'EventSource',
    class {
      addEventListener = stream.addEventListener.bind(stream)
      close(): void {}
    },
  )
  vi.stubGlobal('fetch', async (address: string, init?: RequestInit) => {
    const body: unknown = init?.body ? JSON.parse(String(init.body)) : null
    if (!address.endsWith('/time')) asked.push(body ?? 'GET')
    return answers(body)
  })
  vi.stubGlobal('BroadcastChannel', undefined)
  vi.stubGlobal('document', new EventTarget())
  vi.stubGlobal('window', window)
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw))
  const items = new Map<string, string>()
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => void items.set(key, text),
    removeItem: (key: string) => void items.delete(key),
  })
  vi.stubGlobal('localStorage', aStorage())
  return { asked, window, items, stream }
}

const boardFor = (id: Id, shown = board) =>
  Response.json({
    ...viewBoard(shown, 'participant'),
    me: privateViewOfParticipant(shown, id, false),
    kind: 'participant',
    present: 1,
    now: noon,
  })

function aPage(id: Id | null) {
  const me = id === null ? null : privateViewOfParticipant(board, id, false)
  const viewer = { member: null, moderator: false, going: false }
  return createBoardLive({ boardId: 'board', now: noon, present: 0, viewer, view: viewBoard(board, 'public'), me })
}

it("sends a visitor's click after they have joined, and joins once the browser has an answer", async () => {
  const { asked } = aBrowser((body) => (body ? Response.json({ version: board.version }) : boardFor('ana')))
  vi.stubGlobal('sessionStorage', undefined)
  const { run, join, store, start } = aPage(null)
  const stop = start()
  const voted = run({ type: 'vote', topicId: 'tea' }, 'topic tea')
  expect(store.get()).toMatchObject({ joinFor: { type: 'vote' }, pending: [] })
  expect(await join('Ana')).toEqual({ ok: true })
  await expect
    .poll(() => asked.slice(0, 4))
    .toMatchObject(['GET', { name: 'Ana' }, 'GET', { type: 'vote', topicId: 'tea' }])
  expect(await voted).toMatchObject({ ok: true })
  expect(store.get().joinFor).toBeNull()
  expect(store.get().refusals).toEqual({})
  stop()
})

/** A visitor's page, on which joining makes them Ana. */
function visiting(shown = board) {
  const browser = aBrowser((body) => (body ? Response.json({ version: shown.version + 1 }) : boardFor('ana', shown)))
  const page = aPage(null)
  stopPage = page.start()
  return { ...page, ...browser }
}

it('sends nothing once it has stopped, leaves no timer, and keeps the command for the next start', async () => {
  vi.useFakeTimers()
  const { asked, window } = aBrowser(() => Response.json({ version: board.version + 1 }))
  const requests = vi.fn(fetch)
  vi.stubGlobal('fetch', requests)
  const { run, start } = aPage('ana')
  const stop = start()

  const proposed = run({ type: 'propose', title: 'Biscuits', details: '' }, 'board')
  window.dispatchEvent(new Event('pointerdown'))
  stop()
  requests.mockClear()
  await vi.advanceTimersByTimeAsync(0)

  expect(vi.getTimerCount()).toBe(0)
  expect(requests).not.toHaveBeenCalled()
  expect(Object.values(localStorage).join()).toContain('Biscuits')

  stopPage = start()
  await vi.advanceTimersByTimeAsync(100)
  expect(await proposed).toEqual({ ok: true })
  expect(asked[0]).toMatchObject({ title: 'Biscuits' })
})

it('drops a waiting command if the visitor cancels, or presses something else', async () => {
  const { run, join, endJoinPrompt, store } = visiting()
  const presses = ['tea', 'naps'].map((topicId) => run({ type: 'vote', topicId }, 'board'))
  endJoinPrompt()
  expect(store.get().joinFor).toBeNull()

  await join('Ana')
  expect(await Promise.all(presses)).toMatchObject([{ ok: false }, { ok: false }])
  expect([store.get().pending, store.get().refusals]).toEqual([[], {}])
})

it.each([
  ['an anonymous topic', board, { anonymous: true }],
  ['a topic under the Chatham House Rule', withTopics(aBoard({ chathamHouse: true })), {}],
] as const)('holds back %s after joining, until it is sent again', async (_, shown, options) => {
  const { run, join, store, asked } = visiting(shown)
  const propose = () => run({ type: 'propose', title: 'Cups', details: '', ...options }, 'form')
  const first = propose()
  await join('Ana')
  expect(await first).toMatchObject({ ok: false })
  expect(store.get().refusals).toMatchObject({ form: { code: 'join-first' } })
  expect(JSON.stringify(asked)).not.toContain('Cups')
  expect(await propose()).toMatchObject({ ok: true })
})

it.each([
  ['not-voting', 'Your vote came too late, so it didn’t count.'],
  ['no-votes-left', 'Your vote didn’t count. From the server'],
])('after the server refuses a vote with %s, says: %s', async (code, message) => {
  const refusal = () => Response.json({ code, title: 'From the server' }, { status: 409 })
  aBrowser((body) => (body ? refusal() : boardFor('ana')))
  const { run, store, start } = aPage('ana')
  stopPage = start()

  await run({ type: 'vote', topicId: 'tea' }, 'board')
  expect(store.get().refusals.board).toMatchObject({ code, message })
})

it('sends a command again if the connection breaks off within a refusal', async () => {
  const brokenOff = () => new ReadableStream({ start: (stream) => stream.error(new TypeError('Network error')) })
  const headers = { 'content-type': 'application/problem+json' }
  aBrowser((body) => (body ? new Response(brokenOff(), { status: 409, headers }) : boardFor('ana')))
  const { run, store, start } = aPage('ana')
  stopPage = start()

  void run({ type: 'vote', topicId: 'tea' }, 'board')
  await expect.poll(() => store.get().stuck).toBe(true)
  expect(store.get().refusals).toEqual({})
})

it('says what is wrong with a field of a refused text, since Not saved marks none', async () => {
  const problem = { code: 'invalid', title: 'Check the marked fields.', fields: { details: ['Too many brackets.'] } }
  aBrowser((body) => (body ? Response.json(problem, { status: 422 }) : boardFor('ana')))
  const { run, store, start } = aPage('ana')
  stopPage = start()

  await run({ type: 'propose', title: 'Cups', details: '[[[' }, 'form')
  expect(store.get().texts).toMatchObject([{ refusal: { message: 'Too many brackets.' } }])
})

describe('a browser with a named seat', () => {
  const anonymous = { type: 'propose', title: 'Cups', details: '', anonymous: true } as const

  function seated() {
    const { asked } = aBrowser((body) => (body ? Response.json({ version: board.version }) : boardFor('ana')))
    const viewer = { member: null, moderator: false, going: false, seat: { name: 'Ana', state: 'named' } } as const
    const view = viewBoard(board, 'public')
    const page = createBoardLive({ boardId: 'board', now: noon, present: 0, viewer, view, me: null })
    stopPage = page.start()
    return { ...page, posts: () => asked.filter((request) => request !== 'GET') }
  }

  it('joins once on typing, so that its first anonymous topic is sent', async () => {
    vi.useFakeTimers()
    const { joinOnTyping, run, posts } = seated()
    joinOnTyping()
    joinOnTyping()
    await vi.advanceTimersByTimeAsync(100)
    expect(posts()).toMatchObject([{ name: 'Ana', keepName: true, watching: true }])

    const sent = run(anonymous, 'form')
    await vi.advanceTimersByTimeAsync(100)
    expect(await sent).toMatchObject({ ok: true })
  })

  it('holds back an anonymous topic while it is still joining', async () => {
    const { joinOnTyping, run, posts } = seated()
    joinOnTyping()

    expect(await run(anonymous, 'form')).toMatchObject({ refusal: { code: 'join-first' } })
    expect(posts()).toMatchObject([{ watching: true }])
  })
})

it('sends a topic with a name right after joining', async () => {
  const { run, join } = visiting()
  const proposed = run({ type: 'propose', title: 'Cups', details: '' }, 'form')
  await join('Ana')
  expect(await proposed).toMatchObject({ ok: true })
})

it.each([
  ['pointerup', 50],
  ['pointercancel', 50],
  ['pointermove', 400],
])('holds the server’s changes during a press: after %s, for another %i ms', (name, ms) => {
  vi.useFakeTimers()
  const { store, window, stream } = visiting()
  const receive = (present: number) =>
    stream.dispatchEvent(new MessageEvent('presence', { data: JSON.stringify({ present }) }))
  const presentAfter = (wait: number) => {
    vi.advanceTimersByTime(wait)
    return store.get().present
  }

  window.dispatchEvent(new Event('pointerdown'))
  receive(1)
  expect(presentAfter(300)).toBe(0)
  receive(2)
  window.dispatchEvent(new Event(name))
  expect([presentAfter(ms - 1), presentAfter(1)]).toEqual([0, 2])

  receive(3)
  expect(presentAfter(10)).toBe(3)
})

it('confirms a new topic once it is saved, and nothing else', async () => {
  aBrowser((body) => (body ? Response.json({ version: board.version + 1 }) : boardFor('ana')))
  const { run, store, start } = aPage('ana')
  const stop = start()
  await run({ type: 'vote', topicId: 'tea' }, 'topic tea')
  expect(store.get().added).toBeNull()
  const saved = run({ type: 'propose', title: 'Cups', details: '' }, 'propose side')
  expect(store.get().added).toBeNull()
  await saved
  expect(store.get().index.topics.get(store.get().added ?? '')).toMatchObject({ title: 'Cups' })
  expect(store.get().news.text).toBe('Your topic is on the board.')
  stop()
})

it('does not send earlier clicks as another person', async () => {
  const { asked } = aBrowser(() => new Response(null, { status: 503 }))
  const first = aPage('ana')
  const stop = first.start()
  void first.run({ type: 'vote', topicId: 'tea' }, 'topic tea')
  await expect.poll(() => asked).toContainEqual(expect.objectContaining({ type: 'vote' }))
  const bo = findParticipantByPersonId(board, 'person-bo')?.id ?? ''
  const pending = (id: Id | null) => {
    const page = aPage(id)
    page.start()()
    return page.store.get().pending.length
  }
  expect([pending(bo), pending(null), pending('ana')]).toEqual([0, 0, 1])
  stop()
})

/** A page with an old state of the board. The site has a later one, and answers once the network is back. */
function behind(who: string, shown: Board, later: Board, at: number) {
  const moderator = who === 'mo'
  const site = { board: later, online: false, codes: [] as string[] }
  const browser = aBrowser((body) => {
    if (!site.online) throw new TypeError('Failed to fetch')
    if (!body) return new Response(null, { status: 503 })
    const decided = decide(site.board, body as Parameters<typeof decide>[1], by(who), at)
    site.codes.push(decided.ok ? 'accepted' : decided.failure.code)
    if (!decided.ok) return Response.json({ code: decided.failure.code }, { status: 409 })
    site.board = applyEvents(site.board, decided.value, at)
    return Response.json({ version: site.board.version })
  })
  const viewer = { member: { id: `person-${who}`, name: who }, moderator, going: true }
  const first = {
    view: viewBoard(shown, moderator ? 'moderator' : 'participant'),
    me: privateViewOfParticipant(shown, who, moderator),
  }
  const page = createBoardLive({ boardId: 'board', now: noon, present: 1, viewer, ...first })
  const goOnline = () => {
    site.online = true
    browser.window.dispatchEvent(new Event('online'))
  }
  return { page, site, goOnline, asked: browser.asked }
}

it('only affects the topic that was shown, however late a click arrives', async () => {
  const done = act(discussingTea(), by('mo'), { type: 'finish-topic' }, noon + minutes(2))
  const onNaps = act(done, by('mo'), { type: 'start-topic', id: 'next', topicId: 'naps' }, noon + minutes(2))
  const { page, site, goOnline, asked } = behind('mo', discussingTea(), onNaps, noon + minutes(3))
  const stop = page.start()
  const pressed = page.run({ type: 'finish-topic', timeboxId: 'box' }, 'next')
  await expect.poll(() => asked).toContainEqual(expect.objectContaining({ type: 'finish-topic' }))
  goOnline()
  expect(await pressed).toMatchObject({ ok: false, refusal: { code: 'moved-on' } })
  expect([site.codes, site.board.topics.get('naps')?.status]).toEqual([['moved-on'], 'discussing'])
  stop()
})

it('does not count a late thumb in the next Roman vote', async () => {
  const done = act(votingOnTea(), by('mo'), { type: 'finish-topic' }, noon + minutes(6))
  const onNaps = act(done, by('mo'), { type: 'start-topic', id: 'next', topicId: 'naps' }, noon + minutes(6))
  const timeUp = {
    type: 'time-up',
    timeboxId: 'next',
    endsAt: noon + minutes(11),
    countedIds: ['ana', 'bo', 'mo'],
  } as const
  const voting = act(onNaps, site, timeUp, noon + minutes(11))
  const there = behind('bo', votingOnTea(), voting, noon + minutes(11) + seconds(5))
  const stop = there.page.start()
  const raised = there.page.run({ type: 'thumb', timeboxId: 'box', value: 'down' }, 'thumbs')
  await expect.poll(() => there.asked).toContainEqual(expect.objectContaining({ type: 'thumb' }))
  there.goOnline()
  expect(await raised).toMatchObject({ ok: false, refusal: { code: 'moved-on' } })
  expect(there.site.board.rounds.get('next')?.thumbs.size).toBe(0)
  stop()
})

it('keeps unsent commands of a member who has not joined yet for that person only, also after joining', async () => {
  aBrowser(() => {
    throw new TypeError('Failed to fetch')
  })
  const pageOf = (personId: string, me: Id | null = null) => {
    const viewer = { member: { id: personId, name: 'Ana' }, moderator: false, going: false }
    const own = me === null ? null : privateViewOfParticipant(board, me, false)
    return createBoardLive({
      boardId: 'board',
      now: noon,
      present: 0,
      viewer,
      view: viewBoard(board, 'public'),
      me: own,
    })
  }
  const left = (personId: string, me: Id | null = null) => {
    const page = pageOf(personId, me)
    page.start()()
    return page.store.get().pending.map(({ command }) => command.type)
  }
  const page = pageOf('person-ana')
  const stop = page.start()
  void page.run({ type: 'vote', topicId: 'tea' }, 'board')
  await expect.poll(() => page.store.get().stuck).toBe(true)
  stop()
  expect([left('another-ana'), left('person-ana'), left('person-ana', 'ana')]).toEqual([[], ['vote'], ['vote']])
  // Stored before Ana signed in, when the page only knew the participant's id.
  const [key = ''] = Object.keys(localStorage)
  localStorage.setItem(key.replace('person-ana', 'ana'), localStorage.getItem(key) ?? '')
  localStorage.removeItem(key)
  expect([left('another-ana'), left('person-ana', 'ana')]).toEqual([[], ['vote']])
})

describe('on a site for members only', () => {
  const membersOnly = () => Response.json({ code: 'members-only', title: 'Sign in first.' }, { status: 401 })
  const [connecting, closed] = [0, 2]

  /** Ana's board, on which she has typed `typed`. From now on, the server gives `answer` to every request. */
  async function anOpenBoard(answer: () => Response, typed = '') {
    vi.useFakeTimers()
    aBrowser(() => Response.json({ now: noon }))
    const streams: EventTarget[] = []
    vi.stubGlobal(
      'EventSource',
      class extends EventTarget {
        constructor() {
          super()
          streams.push(this)
        }
        close(): void {}
      },
    )
    const replace = vi.fn()
    vi.stubGlobal('location', { pathname: '/events/tea/board/screen', search: '?table=2', hash: '', replace })
    Object.assign(document, { querySelectorAll: () => [{ value: typed }] })

    const page = aPage('ana')
    stopPage = page.start()
    await vi.advanceTimersByTimeAsync(0)
    const requests = vi.fn(async () => answer())
    vi.stubGlobal('fetch', requests)

    async function failStream(readyState: number): Promise<void> {
      Object.assign(streams.at(-1) ?? new EventTarget(), { readyState }).dispatchEvent(new Event('error'))
      await vi.advanceTimersByTimeAsync(0)
    }
    return { ...page, streams, replace, requests, failStream }
  }

  it('leads to the sign-in and back once the stream is refused, and stops reconnecting', async () => {
    const { store, streams, replace, failStream } = await anOpenBoard(membersOnly)
    await failStream(closed)
    await vi.advanceTimersByTimeAsync(60_000)

    expect(replace.mock.calls).toEqual([['/sign-in?to=%2Fevents%2Ftea%2Fboard%2Fscreen%3Ftable%3D2']])
    expect(store.get().connectionState).toBe('locked-out')
    expect(streams).toHaveLength(1)
  })

  it('stays if something is typed', async () => {
    const { store, replace, failStream } = await anOpenBoard(membersOnly, 'Biscuits')
    await failStream(closed)

    expect(store.get().connectionState).toBe('locked-out')
    expect(replace).not.toHaveBeenCalled()
  })

  it('stays if a command is refused, since its text comes back', async () => {
    const { run, store, replace } = await anOpenBoard(membersOnly)
    const proposed = run({ type: 'propose', title: 'Biscuits', details: '' }, 'board')
    await vi.advanceTimersByTimeAsync(60_000)

    expect(await proposed).toMatchObject({ ok: false })
    expect(store.get().texts).toMatchObject([{ command: { title: 'Biscuits' }, isSent: false }])
    expect(store.get().connectionState).toBe('locked-out')
    expect(replace).not.toHaveBeenCalled()
  })

  it('asks nothing after a lost connection, as in a restart', async () => {
    const { store, requests, failStream } = await anOpenBoard(membersOnly)
    await failStream(connecting)

    expect(requests).not.toHaveBeenCalled()
    expect(store.get().connectionState).toBe('reconnecting')
  })

  it('goes on reconnecting after another HTTP error', async () => {
    const { streams, replace, failStream } = await anOpenBoard(() => new Response('Bad gateway', { status: 502 }))
    await failStream(closed)
    await vi.advanceTimersByTimeAsync(1_000)

    expect(streams).toHaveLength(2)
    expect(replace).not.toHaveBeenCalled()
  })

  it('forgets the browser’s people without a session too', async () => {
    const requests = vi.fn(async (address: string) => (address === '/api/sign-out' ? Response.json({}) : membersOnly()))
    vi.stubGlobal('fetch', requests)

    expect(await leaveBoard('board', 'guest')).toMatchObject({ ok: false })
    expect(await leaveBoard('board')).toEqual({ ok: true })
    expect(requests).toHaveBeenLastCalledWith('/api/sign-out', expect.anything())
  })
})
