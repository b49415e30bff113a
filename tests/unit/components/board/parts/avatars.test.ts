import { createElement } from 'react'
import { describe, expect, it } from 'vitest'
import { ParticipantList } from '#components/board/dialogs/participant-list.tsx'
import { BoardHeader } from '#components/board/header/header.tsx'
import { CurrentTopicNotes } from '#components/board/stage/current-topic-notes.tsx'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import { RaisedHandsSheet } from '#components/board/stage/raised-hands-sheet.tsx'
import { TopicCard } from '#components/board/topics/card.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { Board } from '#domains/board/model/state'
import { disambiguateGuestName } from '#domains/board/view/duplicate-names'
import { aBoard, act, by, discussingTea, site, withTopics } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

type Who = Parameters<typeof drawn>[1]

const card = (board: Board, who: Who, topicId = 'tea') => drawn(board, who, createElement(TopicCard, { topicId }))
const everything = createElement(
  'div',
  {},
  createElement(CurrentTopicPanel),
  createElement(CurrentTopicNotes),
  createElement(RaisedHandsSheet, { close: () => undefined }),
  createElement(ParticipantList),
)
const avatarsIn = (html: string) => [...html.matchAll(/data-initials="([^"]*)"/g)].map(([, initials]) => initials)

/** Ana's topic is discussed. She has written a note and raised her hand. */
function anaIsBusy(board: Board): Board {
  const note = { type: 'add-line', id: 'brew', topicId: 'tea', kind: 'note', text: 'Brew' } as const
  const written = act(discussingTea(withTopics(board)), by('ana'), note)
  return act(written, by('ana'), { type: 'raise-hand', participantId: 'ana' })
}

describe('avatars', () => {
  it('show beside the names of authors, hands and participants', () => {
    expect(avatarsIn(card(withTopics(), 'bo'))).toEqual(['A'])
    expect(avatarsIn(drawn(anaIsBusy(aBoard()), 'bo', everything))).toEqual(['A', 'A', 'A', 'A', 'A', 'B', 'M'])
  })

  it.each(['ana', 'bo', 'mo', null] as const)('reveal no anonymous author and no hidden name to %s', (who) => {
    const quiet = act(aBoard(), by('ana'), { type: 'propose', id: 'tea', title: 'Tea', details: '', anonymous: true })
    const hidden = act(withTopics(), by('mo'), { type: 'hide', what: 'person', targetId: 'ana' })
    for (const board of [quiet, hidden])
      for (const part of [TopicCard, TopicSheet])
        expect(avatarsIn(drawn(board, who, createElement(part, { topicId: 'tea' })))).toEqual([])
    expect(avatarsIn(drawn(anaIsBusy(aBoard({ chathamHouse: true })), who, everything))).toEqual([])
  })

  it('show in the header, but not for a hidden name or under the Chatham House Rule', () => {
    const inHeader = (board: Board) => avatarsIn(drawn(board, 'bo', createElement(BoardHeader)))
    expect(inHeader(aBoard())).toEqual(['A', 'B', 'M'])
    expect(inHeader(act(aBoard(), by('mo'), { type: 'hide', what: 'person', targetId: 'ana' }))).toEqual(['B', 'M'])
    expect(inHeader(aBoard({ chathamHouse: true }))).toEqual([])
  })

  it('reveal no author to others while authors are hidden', () => {
    expect(avatarsIn(card(withTopics(aBoard({ authorsHidden: true })), 'bo'))).toEqual([])
  })
})

it('colors a sticky note by its topic, not by its author', () => {
  const ids = ['a', 'b', 'c']
  const colorsBy = (who: string) => {
    const board = ids.reduce((so, id) => act(so, by(who), { type: 'propose', id, title: id, details: '' }), aBoard())
    return ids.map((id) => /^<li[^>]*style="([^"]*)"/.exec(card(board, 'bo', id))?.[1])
  }
  expect(new Set(colorsBy('ana')).size).toBe(3)
  expect(colorsBy('ana')).toEqual(colorsBy('mo'))
})

describe('“(guest)”', () => {
  const twin = act(withTopics(), site, { type: 'join', participantId: 'member', personId: 'other', name: 'ana' })
  const people = (board: Board, who: Who) => wordsOf(drawn(board, who, createElement(ParticipantList)))

  it('marks only a guest with the name of a member on the board', () => {
    expect(wordsOf(card(withTopics(), 'bo'))).not.toContain('(guest)')
    expect(wordsOf(card(twin, 'bo'))).toContain('Ana (guest)')
    expect(people(withTopics(), 'bo')).not.toContain('(guest)')
    expect(people(twin, 'bo')).toMatch(/^Ana \(guest\) Bo/)
  })

  it('marks every guest once in the moderator’s list', () => {
    expect(people(withTopics(), 'mo')).toMatch(/^Ana \(guest\) Bo/)
    expect(people(twin, 'mo')).toContain('Ana (guest) Same name Bo')
  })

  it.each([
    ['Sam (2)', { name: 'Sam', guest: false }, 'Sam (2) (guest)'],
    ['S\u200bam', { name: 'Sam', guest: false }, 'S\u200bam (guest)'],
    ['Sam', { name: 'Sam', guest: true }, 'Sam'],
    // The mark would reveal the hidden name.
    ['Sam', { name: 'Sam', guest: false, hidden: true }, 'Sam'],
  ] as const)('for %s beside %o gives %s', (name, other, shown) => {
    expect(disambiguateGuestName({ name, guest: true }, [other])).toBe(shown)
  })
})
