import { createElement } from 'react'
import { describe, expect, it } from 'vitest'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import type { Board } from '#lib/board/model/state'
import { act, by, discussingTea, noon, seconds } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/drawn'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const html = (board: Board, who: 'ana' | 'bo' | 'mo' | null) => drawn(board, who, createElement(CurrentTopicPanel))
/** The stage's words from the speaking queue on. */
const words = (...of: Parameters<typeof html>) => wordsOf(html(...of)).replace(/^.*? timebox /, '')
const hand = (board: Board, who: 'ana' | 'bo', after = 0) =>
  act(board, by(who), { type: 'raise-hand', participantId: who }, noon + seconds(after))
/** Ana has the floor. Then she and Bo raise their hands again. */
const again = () =>
  hand(hand(act(hand(discussingTea(), 'ana'), mo, { type: 'call-on', participantId: 'ana' }), 'ana', 1), 'bo', 2)

describe('the speaking queue on the stage', () => {
  it('offers everyone on the board their own hand, and nothing else while the queue is empty', () => {
    expect(words(discussingTea(), 'ana')).toBe(
      'Speaking Raise your hand to speak, and add a note when something’s worth remembering. Raise hand Add a note Send note',
    )
    expect(html(discussingTea(), 'ana')).toContain('data-key="hand"')
    expect(words(discussingTea(), null)).toBe('Speaking')
    expect(words(act(discussingTea(), mo, { type: 'remove-participant', participantId: 'bo' }), 'mo')).not.toContain(
      'Bo',
    )
  })

  it('shows everyone who has the floor and who is next, starting with people who have not spoken', () => {
    const order = 'Speaking Ana is speaking Bo Ana'
    expect(words(again(), 'ana')).toBe(
      'Speaking Ana is speaking Bo Ana You New voices go first. 1 person ahead of you Lower hand Add a note Send note',
    )
    expect(words(again(), 'bo')).toContain('You’re next Lower hand')
    expect(words(again(), 'mo')).toContain(order)
  })

  it('lets moderators give the floor to the next person or anyone, lower hands, and raise one for others', () => {
    const shown = html(again(), 'mo')
    for (const label of ['Next speaker: Bo', 'Call on Ana', 'Call on Bo', 'Lower Ana’s hand'])
      expect(shown).toContain(`aria-label="${label}"`)
    expect(shown).toContain('Raise a hand for someone')
    expect(html(again(), 'bo')).not.toMatch(/Call on|Raise a hand for/)
  })

  it('shows who has spoken once the queue is empty', () => {
    const alone = act(hand(discussingTea(), 'bo'), mo, { type: 'call-on', participantId: 'bo' })
    expect(html(alone, 'mo')).toContain('aria-label="End turn: Bo"')
    expect(words(alone, 'bo')).toContain('Your turn to speak Raise hand')
    expect(words(act(alone, ana, { type: 'raise-hand', participantId: 'ana' }), 'mo')).not.toContain('End turn')
    expect(words(act(alone, bo, { type: 'raise-hand', participantId: 'bo' }), 'bo')).toContain('You’re next')
  })
})
