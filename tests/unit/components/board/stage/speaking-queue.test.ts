import { createElement } from 'react'
import { describe, expect, it } from 'vitest'
import { DiscussionBar } from '#components/board/bar/discussion-bar.tsx'
import { RaisedHandsSheet } from '#components/board/stage/raised-hands-sheet.tsx'
import { SpeakingQueue } from '#components/board/stage/speaking-queue.tsx'
import type { Board } from '#domains/board/model/state'
import { act, by, discussingTea, noon, seconds } from '#tests/unit/board/boards'
import { Bar } from '#tests/unit/components/board/support/bar-wrapper'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
type Who = Parameters<typeof drawn>[1]
const stage = (board: Board, who: Who) => drawn(board, who, createElement(SpeakingQueue))
const bar = (board: Board, who: Who) => drawn(board, who, createElement(Bar, { of: DiscussionBar }))
const sheet = (board: Board, who: Who) => drawn(board, who, createElement(RaisedHandsSheet, { close: () => undefined }))
const words = (board: Board, who: Who) => wordsOf(stage(board, who) + bar(board, who))
const hand = (board: Board, who: 'ana' | 'bo', after = 0) =>
  act(board, by(who), { type: 'raise-hand', participantId: who }, noon + seconds(after))
/** Ana has the floor. Then she and Bo raise their hands again. */
const again = () =>
  hand(hand(act(hand(discussingTea(), 'ana'), mo, { type: 'call-on', participantId: 'ana' }), 'ana', 1), 'bo', 2)

describe('the speaking queue', () => {
  it('offers everyone on the board their own hand, and nothing else while the queue is empty', () => {
    expect(words(discussingTea(), 'ana')).toBe('Add a note Raise hand')
    expect(stage(discussingTea(), 'mo')).toContain('aria-label="Raised hands"')
    expect(stage(discussingTea(), 'ana')).not.toContain('<button')
    expect(words(discussingTea(), null)).not.toContain('Raise hand')
    const removed = act(hand(discussingTea(), 'bo'), mo, { type: 'remove-participant', participantId: 'bo' })
    expect(wordsOf(stage(removed, 'mo') + sheet(removed, 'mo'))).not.toContain('Bo')
  })

  it('shows everyone who has the floor and who is next, starting with people who have not spoken', () => {
    const order = 'Ana is speaking Next: Bo and 1 more'
    expect(words(again(), 'ana')).toBe(`${order} 1 person ahead of you Add a note Lower hand`)
    expect(stage(again(), 'ana')).toContain('aria-label="Raised hands"')
    expect(wordsOf(sheet(again(), 'ana'))).toBe('New voices go first. Bo Ana You')
    expect(words(again(), 'bo')).toContain('You’re next Add a note Lower hand')
    expect(words(again(), 'mo')).toContain(order)
  })

  it('lets moderators give the floor to the next person or anyone, lower hands, and raise one for others', () => {
    const shown = bar(again(), 'mo') + sheet(again(), 'mo')
    for (const label of ['Next speaker: Bo', 'Call on Ana', 'Call on Bo', 'Lower Ana’s hand'])
      expect(shown).toContain(`aria-label="${label}"`)
    expect(shown).toContain('Raise a hand for someone')
    expect(sheet(again(), 'bo')).not.toMatch(/Call on|Raise a hand for/)
  })

  it('shows who has spoken once the queue is empty', () => {
    const alone = act(hand(discussingTea(), 'bo'), mo, { type: 'call-on', participantId: 'bo' })
    expect(bar(alone, 'mo')).toContain('aria-label="End turn: Bo"')
    expect(words(alone, 'bo')).toContain('Your turn to speak Add a note Raise hand')
    expect(words(act(alone, ana, { type: 'raise-hand', participantId: 'ana' }), 'mo')).not.toContain('End turn')
    expect(words(act(alone, bo, { type: 'raise-hand', participantId: 'bo' }), 'bo')).toContain('You’re next')
  })
})
