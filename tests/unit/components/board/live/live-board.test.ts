import { afterEach, describe, expect, it, vi } from 'vitest'
import { leaveBoard } from '#components/board/live/board-http-requests.ts'
import { type CommandDraft, createBoardLive } from '#components/board/live/live-board.ts'
import { applyEvents, decide } from '#domains/board/decide/decide'
import { type Board, findParticipantByPersonId, type Id } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  attended,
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
  const { asked, window, items } = aBrowser(() => Response.json({ version: board.version + 1 }))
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
  expect([...items.values()].join()).toContain('Biscuits')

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
  ['no-votes-left', 'From the server'],
])('after the server refuses a vote with %s, says: %s', async (code, message) => {
  const refusal = () => Response.json({ code, title: 'From the server' }, { status: 409 })
  aBrowser((body) => (body ? refusal() : boardFor('ana')))
  const { run, store, start } = aPage('ana')
  stopPage = start()

  await run({ type: 'vote', topicId: 'tea' }, 'board')
  expect(store.get().refusals.board).toMatchObject({ code, message })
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
  const { items } = aBrowser(() => {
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
  void page.run({ type: 'propose', title: 'A thought', details: '' }, 'propose side')
  await expect.poll(() => page.store.get().stuck).toBe(true)
  stop()
  expect([left('another-ana'), left('person-ana'), left('person-ana', 'ana')]).toEqual([[], ['propose'], ['propose']])
  // Stored before Ana signed in, when the page only knew the participant's id.
  items.set('board board ana', items.get('board board person-ana') ?? '')
  items.delete('board board person-ana')
  expect([left('another-ana'), left('person-ana', 'ana')]).toEqual([[], ['propose']])
})

describe('texts that the server refuses', () => {
  const noted = act(discussingTea(), by('ana'), {
    id: 'hot',
    type: 'add-line',
    topicId: 'tea',
    kind: 'note',
    text: 'Hot',
  })
  const closed = act(attended(noted), by('mo'), { type: 'set-phase', phase: 'closed' })
  const note = (text: string): CommandDraft => ({ type: 'add-line', topicId: 'tea', kind: 'note', text })
  const refusing = (code: string) => () => Response.json({ code, title: `Because of ${code}.` }, { status: 409 })

  function aTab(answers: (body: unknown) => Response = refusing('board-closed')) {
    const browser = aBrowser((body) => (body ? answers(body) : Response.json({ now: noon })))
    vi.stubGlobal('sessionStorage', aStorage())
    return browser
  }

  /** Loads a page in place of the last one. */
  function load(who: Id, { shown = noted, isMember = false } = {}) {
    stopPage?.()
    const viewer = { member: isMember ? { id: `person-${who}`, name: who } : null, moderator: false, going: false }
    const own = { view: viewBoard(shown, 'participant'), me: privateViewOfParticipant(shown, who, who === 'mo') }
    const page = createBoardLive({ boardId: 'board', now: noon, present: 1, viewer, ...own })
    stopPage = page.start()
    return { ...page, listed: () => page.store.get().refusedTexts.map(({ text }) => text) }
  }

  it.each<[CommandDraft, string, Id, Board]>([
    [note('Green'), 'Green', 'ana', noted],
    [{ type: 'edit-line', lineId: 'hot', kind: 'note', text: 'Cold' }, 'Cold', 'ana', noted],
    [{ type: 'propose', title: 'Cups', details: 'Or mugs?' }, 'Cups\n\nOr mugs?', 'ana', board],
    [{ type: 'edit-topic', topicId: 'tea', title: 'Chai', details: '', onlyTitle: true }, 'Chai', 'mo', board],
    [{ type: 'set-takeaway', text: 'Brew' }, 'Brew', 'ana', closed],
    [{ type: 'add-topic-takeaway', topicId: 'tea', text: 'Steep' }, 'Steep', 'ana', closed],
  ])('are kept with their reason, also after a reload: %o', async (draft, text, who, shown) => {
    aTab(refusing('hidden'))
    const page = load(who, { shown })
    expect(await page.run(draft, 'form')).toMatchObject({ ok: false, isKept: true })
    expect([page.listed(), page.store.get().refusals]).toEqual([[text], {}])
    expect(page.store.get().news.text).toBe('Not saved: Because of hidden.')

    expect(load(who).store.get().refusedTexts).toMatchObject([{ command: draft, reason: 'Because of hidden.' }])
  })

  it('are all kept, each once, until they are discarded', async () => {
    aTab()
    const page = load('ana')
    await Promise.all(['One', 'Two', 'Three', 'Two'].map((text) => page.run(note(text), 'form')))
    expect(page.listed()).toEqual(['One', 'Three', 'Two'])

    page.discardRefusedText({ id: 'any', ...note('Three') })
    expect(load('ana').listed()).toEqual(['One', 'Two'])
  })

  it('say what is wrong with a field, since the list marks none', async () => {
    const fields = { details: ['Too many brackets.'] }
    aTab(() => Response.json({ code: 'invalid', title: 'Check the marked fields.', fields }, { status: 422 }))
    const page = load('ana', { shown: board })
    await page.run({ type: 'propose', title: 'Cups', details: '[[[' }, 'form')
    expect(page.store.get().refusedTexts).toMatchObject([{ reason: 'Too many brackets.' }])
  })

  it('leave the list when they are sent again', async () => {
    aTab()
    const page = load('ana')
    await page.run(note('One'), 'form')

    void page.run(note('One'), 'form')
    expect(page.listed()).toEqual([])
  })

  it('are kept if an earlier page left them unsent', async () => {
    aTab()
    const first = load('ana')
    for (const text of ['One', 'Two']) void first.run(note(text), 'form')

    await expect.poll(load('ana', { shown: closed }).listed).toEqual(['One', 'Two'])
  })

  it('are kept for the page if the browser blocks storage', async () => {
    aTab()
    vi.stubGlobal('sessionStorage', undefined)
    const page = load('ana')
    for (const text of ['One', 'Two']) await page.run(note(text), 'form')
    expect(page.listed()).toEqual(['One', 'Two'])
  })

  it('show only to their author, also after the author signs in', async () => {
    aTab()
    const page = load('ana')
    await page.run(note('One'), 'form')
    page.store.applyMe(privateViewOfParticipant(noted, 'bo', false))
    expect([page.listed(), load('bo').listed()]).toEqual([[], []])

    const signedIn = load('ana', { isMember: true })
    expect(signedIn.listed()).toEqual(['One'])
    for (const { command } of signedIn.store.get().refusedTexts) signedIn.discardRefusedText(command)
    expect(load('ana', { isMember: true }).listed()).toEqual([])
  })

  it('stay apart if the same words were meant for different places', async () => {
    aTab()
    const page = load('ana')
    await page.run(note('Agreed'), 'form')
    await page.run({ type: 'propose', title: 'Agreed', details: '' }, 'form')
    await page.run(note('Agreed'), 'form')

    expect(page.listed()).toEqual(['Agreed', 'Agreed'])
  })

  it('are deleted on signing out, with those that were still on their way', async () => {
    const codes = ['board-closed', 'signed-out', 'signed-out']
    aTab(() => refusing(codes.shift() ?? 'signed-out')())
    const page = load('ana', { isMember: true })
    await page.run(note('One'), 'form')
    expect(page.listed()).toEqual(['One'])

    await Promise.all(['Two', 'Three'].map((text) => page.run(note(text), 'form')))
    expect(page.listed()).toEqual([])
    expect(Object.values(sessionStorage).join()).not.toMatch(/One|Two|Three/)
    expect(page.store.get().refusals).toMatchObject({ form: { code: 'signed-out' } })
  })

  it('leave out a late takeaway that is still saved, and commands without text', async () => {
    const isRescue = (body: unknown) => JSON.stringify(body).includes('add-topic-takeaway')
    aTab((body) => (isRescue(body) ? Response.json({ version: 1 }) : refusing('board-closed')()))
    const page = load('ana')

    expect(await page.run({ type: 'add-line', topicId: 'tea', kind: 'takeaway', text: 'Late' }, 'form')).toEqual({
      ok: true,
    })
    await page.run({ type: 'remove-line', lineId: 'hot' }, 'board')
    expect(page.listed()).toEqual([])
    expect(page.store.get().refusals).toMatchObject({ board: { code: 'board-closed' } })
  })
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
    expect(store.get().refusedTexts).toMatchObject([{ text: 'Biscuits' }])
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
