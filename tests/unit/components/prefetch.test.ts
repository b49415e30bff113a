import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Prefetcher } from '#components/ui/prefetch/prefetcher.ts'
import { mayPrefetch } from '#components/ui/prefetch/rules.ts'
import { watchOwnChanges } from '#components/ui/prefetch/watch-own-changes.ts'
import { paths } from '#lib/paths'

const site = 'https://example.org'
const allowed = (from: string, to: string) => mayPrefetch(new URL(from, site), new URL(to, site + from))

describe('which links fetch their page', () => {
  it.each([
    paths.home(),
    paths.events(),
    paths.event('chat'),
    paths.allNotes(2),
    `${paths.notes('chat')}#raft`,
    paths.topic('chat', 'board'),
    paths.resources('book'),
    paths.entry('raft'),
    paths.resource('raft'),
    paths.tag('a/b'),
  ])('%s', (to) => expect(allowed(paths.about(), to)).toBe(true))

  it.each([
    paths.board('chat'),
    paths.proposeIdea('chat', '/notes'),
    paths.wallScreen('chat'),
    paths.eventCalendar('chat'),
    paths.practiceBoard(),
    paths.seat('token'),
    paths.join('token'),
    paths.joinBoard('code'),
    paths.named('Raft'),
    paths.search('raft'),
    paths.organizeLibrary(),
    paths.signIn('/notes'),
    '//other.example.org/notes',
  ])('not %s', (to) => expect(allowed(paths.home(), to)).toBe(false))

  it.each([paths.board('chat'), paths.wallScreen('chat'), paths.practiceBoard(), '/organize', paths.organizeLibrary()])(
    'none on %s',
    (from) => expect(allowed(from, paths.home())).toBe(false),
  )

  it('none that stays on its page', () => {
    expect(allowed(paths.event('chat'), '#rsvp')).toBe(false)
    expect(allowed(paths.allNotes(), paths.allNotes(2))).toBe(true)
  })
})

describe('the prefetcher', () => {
  const prefetcher = new Prefetcher()
  const server = vi.fn<typeof fetch>()
  let stop: () => void

  const aPage = (text: string) => new Response(text, { headers: { 'content-type': 'text/x-component' } })
  const asked = () => server.mock.calls.map(([address]) => String(address))
  const click = async (path: string) => (await window.fetch(new URL(`${path}_rsc=abc`, site))).text()

  beforeEach(() => {
    vi.useFakeTimers()
    vi.stubGlobal('location', new URL(paths.about(), site))
    vi.stubGlobal('document', { querySelectorAll: () => [] })
    vi.stubGlobal('window', Object.assign(new EventTarget(), { fetch: server }))

    server.mockReset().mockImplementation(async (address) => aPage(address instanceof URL ? 'new' : 'prefetched'))
    stop = prefetcher.start()
    prefetcher.enter('#top')
    vi.advanceTimersByTime(1_000)
  })

  afterEach(() => {
    stop()
    vi.unstubAllGlobals()
    vi.useRealTimers()
  })

  it('fetches a page once, and gives it to one click', async () => {
    prefetcher.enter('/resources?tag=a%20b#list')
    prefetcher.enter('/resources?tag=a%20b#list')
    expect(asked()).toEqual(['/resources?tag=a%20b&_rsc'])

    expect(await click('/resources?')).toBe('new')
    expect(await click('/resources?tag=a+b&')).toBe('prefetched')
    expect(await click('/resources?tag=a+b&')).toBe('new')
  })

  it.each([
    [29_999, 'prefetched'],
    [30_000, 'new'],
  ])('after %i ms, a click gets a %s page', async (ms, page) => {
    prefetcher.enter(paths.home())
    await vi.advanceTimersByTimeAsync(ms)
    expect(await click('/?')).toBe(page)
  })

  it('discards a page that was fetched before a change, or while that was on its way', async () => {
    prefetcher.enter(paths.home())
    const change = window.fetch('/api/theme', { method: 'POST' })
    vi.advanceTimersByTime(200)
    prefetcher.enter(paths.events())
    await change

    expect([await click('/?'), await click('/events?')]).toEqual(['new', 'new'])
  })

  it.each<[string, typeof fetch]>([
    ['fails', () => Promise.reject(new TypeError('offline'))],
    ['gets an error', async () => new Response('', { status: 503, headers: { 'content-type': 'text/x-component' } })],
    ['gets a Wi-Fi’s sign-in page', async () => new Response('Sign in', { headers: { 'content-type': 'text/html' } })],
    ['hangs', (_, init) => new Promise((_answer, reject) => init?.signal?.addEventListener('abort', reject))],
  ])('lets a click ask the server if the prefetch %s', async (_, answer) => {
    server.mockImplementationOnce(answer)
    prefetcher.enter(paths.home())

    const page = click('/?')
    await vi.advanceTimersByTimeAsync(8_000)
    expect(await page).toBe('new')
  })

  it('fetches only the first and the last page of a list that the pointer crosses', () => {
    for (const slug of ['a', 'b', 'c', 'd']) {
      prefetcher.enter(paths.notes(slug))
      vi.advanceTimersByTime(40)
    }
    expect(asked()).toEqual(['/notes/a?_rsc'])

    vi.advanceTimersByTime(150)
    expect(asked()).toEqual(['/notes/a?_rsc', '/notes/d?_rsc'])
  })

  it('does not fetch a link that the pointer has crossed and left', () => {
    prefetcher.enter(paths.notes('a'))
    prefetcher.enter(paths.notes('b'))
    prefetcher.leave(paths.notes('b'))

    vi.advanceTimersByTime(150)
    expect(asked()).toEqual(['/notes/a?_rsc'])
  })

  it('fetches nothing under Save-Data', () => {
    vi.stubGlobal('navigator', { connection: { saveData: true } })
    prefetcher.enter(paths.home())
    expect(asked()).toEqual([])
  })
})

describe('watching for changes', () => {
  const onChange = vi.fn()
  const answer = vi.fn()
  let stop: () => void

  beforeEach(() => {
    vi.resetAllMocks()
    answer.mockResolvedValue(new Response())
    vi.stubGlobal('window', Object.assign(new EventTarget(), { fetch: answer }))
    stop = watchOwnChanges(onChange)
  })

  afterEach(() => {
    stop()
    vi.unstubAllGlobals()
  })

  it('works in a browser that refuses a channel to other tabs', async () => {
    stop()
    vi.stubGlobal('BroadcastChannel', function refuse() {
      throw new DOMException('Blocked', 'SecurityError')
    })
    stop = watchOwnChanges(onChange)

    await window.fetch('/api/theme', { method: 'POST' })
    expect(onChange).toHaveBeenCalled()
  })

  it('ignores requests that only read', async () => {
    await window.fetch('/api/time')
    await window.fetch(new Request(site, { method: 'HEAD' }))
    expect(onChange).not.toHaveBeenCalled()
  })

  it('reports a change when it is sent, and again when it has failed or succeeded', async () => {
    answer.mockRejectedValueOnce(new Error('offline'))
    const failed = window.fetch('/api/theme', { method: 'post' })
    expect(onChange).toHaveBeenCalledTimes(1)
    await expect(failed).rejects.toThrow('offline')
    expect(onChange).toHaveBeenCalledTimes(2)

    await window.fetch(new Request(site, { method: 'PATCH' }))
    expect(onChange).toHaveBeenCalledTimes(4)
  })
})
