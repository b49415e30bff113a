import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Channel } from '#domains/board/live/view-patch-channel'
import { type Board, isHiddenUntilVoting, takenBackTitle } from '#domains/board/model/state'
import { checkCommandInBrowser } from '#domains/board/view/optimistic-updates'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { act, answer, by, type CommandDraft, noon, site, withTopics } from '#tests/unit/board/boards'
import { aHistory, play } from '#tests/unit/board/histories'

const RUNS = { numRuns: 150 }
const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const hide = { type: 'hide', what: 'topic', targetId: 'tea' } as const
const restore = { ...hide, type: 'restore' } as const

/** The texts that are hidden now, as JSON, with their authors. */
function hiddenWords({ topics, lines, participants }: Board): { word: string; authorId: string }[] {
  const quoted = (word: string) => JSON.stringify(word)
  const all = [
    ...[...topics.values()].flatMap((it) => (it.hidden ? [{ word: quoted(it.title), authorId: it.authorId }] : [])),
    ...[...lines.values()].flatMap((it) => (it.hidden ? [{ word: quoted(it.text), authorId: it.authorId }] : [])),
    ...[...participants.values()].flatMap((it) => (it.hidden ? [{ word: quoted(it.name), authorId: it.id }] : [])),
  ]
  // People who left have no name, and what replaces their texts is no secret.
  return all.filter(({ word }) => word !== '""' && word !== quoted(takenBackTitle()))
}

/** Checks that no view has a hidden text, except its author's own. Returns how many texts are hidden. */
function expectHiddenFromOthers(board: Board): number {
  const words = hiddenWords(board)
  if (words.length === 0) return 0

  const shown = (['public', 'participant'] as const).map((kind) => JSON.stringify(viewBoard(board, kind))).join()
  const own = new Map(
    [...board.participants.keys()].map((id) => [id, JSON.stringify(privateViewOfParticipant(board, id, false))]),
  )

  for (const { word, authorId } of words) {
    expect(shown).not.toContain(word)
    for (const [id, me] of own) if (id !== authorId) expect(me).not.toContain(word)
  }
  return words.length
}

/** What a client gets when it reconnects with this version. */
const missedBy = (channel: Channel, version: number): string | null =>
  channel
    .since(version)
    ?.map((bytes) => new TextDecoder().decode(bytes))
    .join() ?? null

describe('removed texts', () => {
  const secret = { title: 'Secret', details: 'Secret' }
  const told = act(act(withTopics(), ana, { type: 'propose', id: 'told', ...secret }), ana, {
    ...{ type: 'add-line', id: 'line', topicId: 'naps', kind: 'note', text: 'Secret' },
  })
  const guest = act(told, site, { type: 'join', participantId: 'cy', personId: null, name: 'Secret' })
  const better = { title: 'Better', details: '' }
  const away: [string, CommandDraft[]][] = [
    ['withdrawn', [{ type: 'withdraw-topic', topicId: 'told' }]],
    ['removed', [{ type: 'remove-topic', topicId: 'told' }]],
    ['edited', [{ type: 'edit-topic', topicId: 'told', ...better }]],
  ]
  it.each(away)('are not sent to clients that reconnect after they were %s', (_how, [order]) => {
    const last: CommandDraft[] = [
      { type: 'remove-line', lineId: 'line' },
      { type: 'remove-participant', participantId: 'cy' },
    ]
    for (const kind of ['public', 'participant', 'moderator'] as const) {
      const channel = new Channel(kind, withTopics())
      let board = guest
      channel.advance(board)
      expect(missedBy(channel, withTopics().version)).toContain('Secret')
      for (const next of order ? [order, ...last] : last) {
        board = act(board, next.type.startsWith('remove') ? mo : ana, next)
        channel.advance(board)
      }
      // Moderators see whom they removed.
      const gone = kind === 'moderator' ? /Secret(?!","guest")/ : /Secret/
      for (let version = 0; version < board.version; version++)
        expect(missedBy(channel, version) ?? '').not.toMatch(gone)
    }
  })

  it('do not cost clients the patches since then, or about anything else', () => {
    const channel = new Channel('public', withTopics())
    const more = act(told, bo, { type: 'add-line', id: 'other', topicId: 'naps', kind: 'note', text: 'Kept' })
    for (const board of [told, more]) channel.advance(board)
    channel.advance(act(more, ana, { type: 'withdraw-topic', topicId: 'told' }))
    expect(missedBy(channel, withTopics().version)).toBeNull()
    expect(missedBy(channel, told.version)).toContain('Kept')
  })

  it('include a table’s name: once it is changed, the earlier one is not sent', () => {
    const split = act(withTopics(), mo, { type: 'set-tables', count: 2 })
    const named = act(split, mo, { type: 'name-table', table: 2, name: 'Garden' })
    const channel = new Channel('public', split)
    for (const board of [named, act(named, mo, { type: 'name-table', table: 2, name: 'Online' })])
      channel.advance(board)

    expect(missedBy(channel, split.version)).toBeNull()
    expect(missedBy(channel, named.version)).toContain('Online')
  })

  it('include votes: once they are hidden, earlier counts are not sent', () => {
    const channel = new Channel('public', withTopics())
    const voted = act(withTopics(), ana, { type: 'vote', topicId: 'naps' })
    channel.advance(voted)
    expect(missedBy(channel, withTopics().version)).toContain('votes')
    channel.advance(act(voted, mo, { type: 'set-phase', phase: 'voting' }))
    expect(missedBy(channel, withTopics().version)).toBeNull()
    expect(missedBy(channel, voted.version)).not.toContain('"votes"')
  })
})

describe('hidden texts', () => {
  it("are in no byte of other people's views, and return when restored", async () => {
    let hidden = 0
    await fc.assert(
      fc.property(aHistory, (history) => {
        const { steps, board } = play(history)
        for (const { after, events } of steps) if (events) hidden += expectHiddenFromOthers(after)

        const last = JSON.stringify(viewBoard(board, 'public'))
        for (const topic of board.topics.values())
          if (topic.status !== 'removed' && !topic.hidden && !isHiddenUntilVoting(board, topic))
            expect(last).toContain(JSON.stringify(topic.title))
      }),
      RUNS,
    )
    expect(hidden).toBeGreaterThan(200)
  })

  it('are in no patch for clients that reconnect', async () => {
    let given = 0
    await fc.assert(
      fc.property(aHistory, fc.constantFrom('public', 'participant', 'moderator'), (history, kind) => {
        const { steps, board } = play(history)
        const first = steps[0]
        if (!first) return
        const channel = new Channel(kind, first.before)
        for (const { after } of steps) channel.advance(after)
        const hidden = kind === 'moderator' ? [] : hiddenWords(board)
        const shown = new Set(JSON.stringify(viewBoard(board, kind)).match(/word-c\d+/g))
        for (let version = 0; version < board.version; version++) {
          const missed = channel.since(version)?.map((bytes) => new TextDecoder().decode(bytes)) ?? []
          given += missed.length
          for (const { word } of hidden) expect(missed.join()).not.toContain(word)
          for (const word of missed.join().match(/word-c\d+/g) ?? []) expect(shown).toContain(word)
        }
      }),
      RUNS,
    )
    expect(given).toBeGreaterThan(100)
  })

  it('can be read by moderators, marked as hidden, and by their author', () => {
    const board = act(withTopics(), mo, hide)
    expect(viewBoard(board, 'moderator').topics[0]).toMatchObject({ title: 'Tea', hidden: true })
    expect(viewBoard(board, 'participant').topics[0]).toMatchObject({
      title: 'Hidden by a moderator',
      details: '',
      hidden: true,
    })
    expect(privateViewOfParticipant(board, 'ana', false)?.hidden).toEqual([{ id: 'tea', title: 'Tea', details: '' }])
    expect(privateViewOfParticipant(board, 'bo', false)).not.toHaveProperty('hidden')
    const { acts, undoable, ...shown } = viewBoard(act(board, mo, restore), 'public')
    expect(shown).toEqual({
      ...viewBoard(withTopics(), 'public'),
      version: board.version + 1,
      acts: undefined,
      undoable: undefined,
    })
    expect([acts.map(({ kind }) => kind), undoable]).toEqual([['hide-topic', 'restore-topic'], acts[1]?.id])
  })
})

describe('hiding and restoring', () => {
  it('is for moderators, idempotent, and refused for what does not exist', () => {
    expect(answer(withTopics(), bo, hide)).toBe('not-moderator')
    expect(answer(withTopics(), mo, { ...hide, targetId: 'nothing' })).toBe('no-such-topic')
    expect(answer(withTopics(), mo, { ...hide, what: 'line' })).toBe('no-such-line')
    expect(answer(withTopics(), mo, { ...hide, what: 'person' })).toBe('no-such-participant')
    expect(answer(act(withTopics(), mo, hide), mo, hide)).toEqual([])
    expect(answer(withTopics(), mo, restore)).toEqual([])
  })

  it('works on a closed board, and for moderators who have not joined', () => {
    const closed = act(withTopics(), mo, { type: 'set-phase', phase: 'closed' })
    const late = { id: '', moderator: true }
    expect(act(closed, late, hide)).toMatchObject({ stage: 'closed', closedAt: noon })
    expect(viewBoard(act(closed, late, hide), 'public').topics.find(({ id }) => id === 'tea')?.title).toBe(
      'Hidden by a moderator',
    )
    expect(answer(closed, bo, hide)).toBe('board-closed')
  })

  it('keeps votes; a hidden topic gets no new ones, and cannot be started or edited, but withdrawn', () => {
    const voted = act(withTopics(), bo, { type: 'vote', topicId: 'tea' })
    const board = act(act(voted, mo, { type: 'set-phase', phase: 'voting' }), mo, hide)
    expect(board.ballots).toBe(voted.ballots)
    const edit = { type: 'edit-topic', topicId: 'tea', title: 'Coffee', details: '' } as const
    expect(answer(board, mo, { type: 'vote', topicId: 'tea' })).toBe('hidden-by-moderator')
    expect(answer(board, bo, { type: 'unvote', topicId: 'tea' })).toHaveLength(1)
    expect(answer(board, ana, edit)).toBe('hidden-by-moderator')
    expect(answer(board, ana, { type: 'withdraw-topic', topicId: 'tea' })).toHaveLength(1)
    const discussing = act(board, mo, { type: 'set-phase', phase: 'discussing' })
    expect(answer(discussing, mo, { type: 'start-topic', topicId: 'tea' })).toBe('hidden-by-moderator')
    const verdict = checkCommandInBrowser(
      viewBoard(board, 'participant'),
      privateViewOfParticipant(board, 'ana', false),
      { id: 'x', ...edit },
      noon,
    )
    expect(verdict).toMatchObject({ failure: { code: 'hidden-by-moderator' } })
  })

  it('prevents a line from being edited, but not from being removed', () => {
    const line = act(withTopics(), ana, { type: 'add-line', id: 'line', topicId: 'tea', kind: 'note', text: 'Hot' })
    const board = act(line, mo, { type: 'hide', what: 'line', targetId: 'line' })
    expect(viewBoard(board, 'public').lines[0]).toMatchObject({ text: 'Hidden by a moderator', hidden: true })
    const edit = { type: 'edit-line', lineId: 'line', kind: 'note', text: 'Cold' } as const
    expect(answer(board, ana, edit)).toBe('hidden-by-moderator')
    expect(answer(board, ana, { type: 'remove-line', lineId: 'line' })).toHaveLength(1)
  })

  it('covers a name that an organizer has hidden, from the moment they join', () => {
    const join = { type: 'join', participantId: 'cy', personId: 'person-cy', name: 'Cy', hidden: true } as const
    const joined = act(withTopics(), site, join)
    expect(viewBoard(joined, 'participant').people.at(-1)).toEqual({
      id: 'cy',
      name: 'Someone',
      guest: false,
      hidden: true,
    })
    const claimed = act(withTopics(), site, { ...join, type: 'claim-guest', guestId: 'ana' })
    expect(JSON.stringify(viewBoard(claimed, 'participant'))).not.toContain('"Cy"')
    const shown = act(joined, site, { type: 'restore-name', participantId: 'cy' })
    expect(viewBoard(shown, 'participant').people.at(-1)).toEqual({ id: 'cy', name: 'Cy', guest: false })
    expect(answer(joined, mo, { type: 'restore-name', participantId: 'cy' })).toBe('not-admitted')
  })
})
