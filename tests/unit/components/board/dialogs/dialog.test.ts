import { createElement, type ReactElement, type ReactNode } from 'react'
import { expect, it, vi } from 'vitest'
import { BoardDialog } from '#components/board/dialogs/dialog.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { MergeTopicsDialogContent } from '#components/board/topics/merge-topics.tsx'
import type { BoardCommand } from '#domains/board/model/schema'
import { act, by, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

type Dialog = ReactElement<{
  ref: { current: unknown }
  onPointerDown: (event: { target: unknown }) => void
  onClick: (event: { target: unknown }) => void
}>

function Seen({ see }: { see: (dialog: Dialog) => void }): ReactNode {
  see(BoardDialog({ dialog: { kind: 'people' }, onClose: () => undefined, liveRegionRef: null }) as Dialog)
  return null
}

it('closes on a click outside, but not when a text selection ends there', () => {
  const close = vi.fn()
  const [itself, field] = [{ close }, {}]
  let dialog: Dialog | undefined
  const see = (drawn: Dialog) => {
    dialog = drawn
  }
  shownTo('ana', withTopics(), Seen, { see })
  if (dialog) dialog.props.ref.current = itself
  const press = (down: unknown, up: unknown) => {
    dialog?.props.onPointerDown({ target: down })
    dialog?.props.onClick({ target: up })
  }
  press(field, field)
  press(field, itself)
  press(itself, field)
  expect(close).not.toHaveBeenCalled()
  press(itself, itself)
  expect(close).toHaveBeenCalledOnce()
})

function Merging({ sent }: { sent: boolean }): ReactNode {
  const { store } = useBoardLive()
  const command: BoardCommand = { id: 'c', type: 'merge-topics', topicId: 'naps', intoId: 'tea' }
  if (sent) store.setPending([{ command, place: 'merge', state: 'sending', version: null }], false)
  return createElement(MergeTopicsDialogContent, { topicId: 'naps', close: () => undefined })
}

it('does not say that there is no topic to merge with while a topic is being merged', () => {
  const merged = act(withTopics(), by('mo'), { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  expect(wordsOf(shownTo('mo', merged, Merging, { sent: true }))).toBe('')
  expect(wordsOf(shownTo('mo', merged, Merging, { sent: false }))).toContain('There’s no other topic')
})
