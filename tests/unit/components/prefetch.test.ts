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
  let fetched: string[]
  let canceled: string[]
  let prefetcher: Prefetcher

  beforeEach(() => {
    vi.useFakeTimers()
    vi.stubGlobal('location', new URL(paths.about(), site))

    fetched = []
    canceled = []
    prefetcher = new Prefetcher({
      fetch: ({ pathname }) => {
        fetched.push(pathname)
        return () => canceled.push(pathname)
      },
      discardAll: () => fetched.splice(0),
    })
  })

  afterEach(() => {
    vi.unstubAllGlobals()
    vi.useRealTimers()
  })

  it('fetches only the first and the last page of a list that the pointer crosses', () => {
    for (const slug of ['a', 'b', 'c', 'd']) {
      prefetcher.prefetch(paths.notes(slug))
      vi.advanceTimersByTime(40)
    }
    expect(fetched).toEqual(['/notes/a'])
    expect(canceled).toEqual(['/notes/a'])

    vi.advanceTimersByTime(150)
    expect(fetched).toEqual(['/notes/a', '/notes/d'])
  })

  it('does not fetch a link that the pointer has crossed and left', () => {
    prefetcher.prefetch(paths.notes('a'))
    prefetcher.prefetch(paths.notes('b'))
    prefetcher.leave(paths.notes('b'))

    vi.advanceTimersByTime(150)
    expect(fetched).toEqual(['/notes/a'])
  })

  it('fetches nothing under Save-Data', () => {
    vi.stubGlobal('navigator', { connection: { saveData: true } })
    prefetcher.prefetch(paths.home())
    expect(fetched).toEqual([])
  })

  it('pauses for 30 seconds after a change', () => {
    prefetcher.prefetch(paths.home())
    prefetcher.discard()
    vi.advanceTimersByTime(29_000)
    prefetcher.prefetch(paths.home())
    expect(fetched).toEqual([])

    vi.advanceTimersByTime(1_000)
    prefetcher.prefetch(paths.home())
    expect(fetched).toEqual(['/'])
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
