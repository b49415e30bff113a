import { expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { inLanguage } from '#lib/translation/catalogs'
import { giveTranslations } from '#tests/support/translation/give-translations'
import { act, by, type CommandDraft, discussingTea, site, withTopics } from '#tests/unit/board/boards'

const [bo, mo] = [by('bo'), by('mo')]
const undo = (board: Board): CommandDraft => ({ type: 'undo', actId: [...board.acts.keys()].at(-1) ?? '' })
const forgetBo: CommandDraft = { type: 'forget', participantIds: ['bo'], words: false }

it('leaves an action with its owner when a guest signs in', () => {
  const action: CommandDraft = {
    type: 'add-line',
    id: 'line',
    topicId: 'tea',
    kind: 'action',
    text: 'Boil',
    ownerId: 'ana',
  }
  const board = act(act(withTopics(), bo, action), site, {
    ...{ type: 'claim-guest', guestId: 'ana', personId: 'person-mo', name: 'Mo' },
  })
  expect(board.lines.get('line')).toMatchObject({ ownerId: 'mo', authorId: 'bo' })
})

it('lets no one who has left the community speak or stand in', () => {
  const speaking = act(discussingTea(), mo, { type: 'call-on', participantId: 'bo' })
  const board: Board = { ...speaking, deputy: { id: 'bo', at: 0 } }
  expect(act(board, site, forgetBo)).toMatchObject({ speakerId: null, deputy: null })
  const others: CommandDraft = { ...forgetBo, participantIds: ['ana'] }
  expect(act(board, site, others)).toMatchObject({ speakerId: 'bo', deputy: { id: 'bo' } })
})

it('does not let undo bring back someone who has left the community', () => {
  const removed = act(withTopics(), mo, { type: 'remove-participant', participantId: 'bo' })
  const left = act(removed, site, forgetBo)
  expect(act(left, mo, undo(left)).participants.get('bo')).toEqual(left.participants.get('bo'))

  const hand = act(discussingTea(), bo, { type: 'raise-hand', participantId: 'bo' })
  const spoken = act(hand, mo, { type: 'call-on', participantId: 'ana' })
  const finished = act(act(spoken, mo, { type: 'finish-topic' }), site, { ...forgetBo, participantIds: ['bo', 'ana'] })
  const back = act(finished, mo, undo(finished))
  expect(back).toMatchObject({ current: { topicId: 'tea' }, speakerId: null })
  expect(back.participants.get('bo')?.handAt).toBeNull()
})

it('deletes texts if wanted, except anonymous ones, since that would reveal the author', () => {
  const cats: CommandDraft = { type: 'propose', id: 'cats', title: 'Cats', details: 'Big ones', anonymous: true }
  const proposed = act(withTopics(), bo, cats)
  // Tea was Bo's on an earlier board, and someone else has carried it over. So was Dogs, which was anonymous, and was
  // carried over by its author.
  const dogs = act(proposed, mo, { ...cats, id: 'dogs', title: 'Dogs' })
  const left = act(dogs, site, { ...forgetBo, words: true, copies: ['tea', 'dogs'] })
  const said = (board: Board) => [...board.topics.values()].map(({ title, details }) => `${title} ${details}`.trim())
  expect(said(dogs)).toEqual(['Tea', 'Naps Short ones', 'Cats Big ones', 'Dogs Big ones'])
  const back = 'Taken back by its author'
  expect(said(left)).toEqual([back, back, 'Cats Big ones', 'Dogs Big ones'])
  // The draft of the notes takes the stored title.
  giveTranslations('de-DE', { [back]: 'Zurückgezogen' })
  const german = inLanguage('de-DE', () => act(dogs, site, { ...forgetBo, words: true, copies: ['tea'] }))
  expect(said(german)[0]).toMatch(/zurückge/i)
  // Anonymous topics look the same before and after their author leaves.
  for (const kind of ['public', 'participant', 'moderator'] as const)
    for (const id of ['cats', 'dogs']) {
      const [before, after] = [dogs, left].map((board) =>
        viewBoard(board, kind).topics.find((topic) => topic.id === id),
      )
      expect(after).toEqual(before)
    }
})

it('lets authors edit and withdraw parked topics', () => {
  const parked = act(withTopics(), mo, { type: 'park-topic', topicId: 'naps' })
  const edited = act(parked, bo, { type: 'edit-topic', topicId: 'naps', title: 'Sleep', details: '' })
  expect(edited.topics.get('naps')).toMatchObject({ title: 'Sleep', status: 'parked' })
  expect(act(edited, bo, { type: 'withdraw-topic', topicId: 'naps' }).topics.get('naps')?.status).toBe('removed')
})
