import { describe, expect, it } from 'vitest'
import { withOwnSecretTopics } from '#domains/board/view/fill-in-own-secret-topics'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { boardToCsv, boardToMarkdown, exportedBoardOf } from '#domains/export/rules-board'
import { aBoard, act, by, type CommandDraft, withTopics } from '#tests/unit/board/boards'

const others = ['public', 'participant'] as const
const mo = by('mo')
const phase = (phase: 'collecting' | 'voting' | 'discussing'): CommandDraft => ({ type: 'set-phase', phase })
const event = { title: 'Chat', date: '2026-12-01', address: 'https://example.org/events/chat' }

describe('topics that are hidden while people write', () => {
  // Tea is Ana's, Naps are Bo's.
  const board = withTopics(aBoard({ topicsHidden: true, earlyVoting: true }))

  it('are read by moderators alone until the vote starts', () => {
    for (const kind of others) {
      const shown = viewBoard(board, kind)
      expect(JSON.stringify(shown)).not.toMatch(/Tea|Naps|Short/)
      expect(shown.topics.map(({ secret }) => secret)).toEqual([true, true])
      for (const topic of shown.topics) expect(topic).not.toHaveProperty('authorId')
      expect(JSON.stringify(viewBoard(act(board, mo, phase('voting')), kind))).toMatch(/Tea.*Naps/)
    }
    expect(viewBoard(board, 'moderator').topics).toMatchObject([
      { title: 'Tea', authorId: 'ana' },
      { title: 'Naps', authorId: 'bo' },
    ])
  })

  it('can be removed by a moderator before anyone reads them', () => {
    const without = act(act(board, mo, { type: 'remove-topic', topicId: 'naps' }), mo, phase('voting'))
    expect(viewBoard(without, 'public').topics.map(({ title }) => title)).toEqual(['Tea'])
  })

  it('are read by their authors, also after an edit', () => {
    const edited = act(board, by('ana'), { type: 'edit-topic', topicId: 'tea', title: 'Green tea', details: 'Hot' })
    const me = privateViewOfParticipant(edited, 'ana', false)
    expect(me?.secrets).toEqual([{ id: 'tea', title: 'Green tea', details: 'Hot' }])
    const [own, other] = withOwnSecretTopics(viewBoard(edited, 'participant'), me).topics
    expect(own).toMatchObject({ title: 'Green tea', details: 'Hot' })
    expect(own).not.toHaveProperty('secret')
    expect(other).toMatchObject({ title: 'Hidden until voting starts', secret: true })
    expect(privateViewOfParticipant(act(edited, mo, phase('voting')), 'ana', false)).not.toHaveProperty('secrets')
  })

  it('cannot be voted for before the event, and stay shown when the board collects again', () => {
    expect(board.voting).toBe(false)
    const back = act(act(board, mo, phase('voting')), mo, phase('collecting'))
    expect(viewBoard(back, 'public').topics.map(({ title }) => title)).toEqual(['Tea', 'Naps'])
  })

  it('take their notes and what was merged into them along', () => {
    const noted = act(board, by('bo'), { type: 'add-line', id: 'line', topicId: 'naps', kind: 'note', text: 'Zzz' })
    const merged = act(noted, mo, { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
    for (const one of [noted, merged])
      for (const kind of others) expect(JSON.stringify(viewBoard(one, kind))).not.toMatch(/Naps|Zzz/)
  })

  it('are exported for their authors alone, since files are passed on', () => {
    const files = (who: 'ana' | 'mo') => {
      const moderator = who === 'mo'
      const seen = viewBoard(board, moderator ? 'moderator' : 'participant')
      const copy = exportedBoardOf({ ...seen, me: privateViewOfParticipant(board, who, moderator) }, event)
      return [JSON.stringify(copy), boardToCsv(copy), boardToMarkdown(copy)]
    }
    for (const file of files('ana')) expect(file).toContain('Tea')
    for (const file of [...files('ana'), ...files('mo')]) expect(file).not.toMatch(/Naps|Hidden until/)
  })
})

describe('authors that are hidden', () => {
  const board = withTopics(aBoard({ authorsHidden: true }))
  const voting = act(board, mo, phase('voting'))

  it('are known to moderators alone until voting ends', () => {
    for (const one of [board, voting]) {
      for (const kind of others)
        for (const topic of viewBoard(one, kind).topics) expect(topic).not.toHaveProperty('authorId')
      expect(viewBoard(one, 'moderator').topics[0]).toMatchObject({ authorId: 'ana' })
    }
    expect(viewBoard(act(voting, mo, phase('discussing')), 'participant').topics[0]).toMatchObject({ authorId: 'ana' })
  })

  it('are in no file until then', () => {
    const named = (one: typeof board) =>
      exportedBoardOf(
        { ...viewBoard(one, 'moderator'), me: privateViewOfParticipant(one, 'mo', true) },
        event,
      ).topics.map((topic) => topic.proposedBy)
    expect(named(voting)).toEqual([null, null])
    expect(named(act(voting, mo, phase('discussing')))).toEqual(['Ana', 'Bo'])
  })

  it('still know their own topics', () => {
    expect(privateViewOfParticipant(voting, 'ana', false)?.topics).toEqual(['tea'])
  })
})
