import { createElement } from 'react'
import { expect, it } from 'vitest'
import { BoardDialog } from '#components/board/dialogs/dialog.tsx'
import type { DialogRequest } from '#components/board/parts/dialog-context.ts'
import { withTopics } from '#tests/unit/board/boards'
import { drawn } from '#tests/unit/components/board/support/render-with-dialogs'

const closes = (kind: DialogRequest) => {
  const part = createElement(BoardDialog, { dialog: kind, onClose: () => undefined, liveRegionRef: null })
  return drawn(withTopics(), 'mo', part).match(/>Close<|aria-label="Close"/g)?.length ?? 0
}

it.each(['people', 'log', 'invite', 'shortcuts', 'alerts', 'menu', 'propose', 'settings', 'paper'] as const)(
  'has one Close button in the dialog "%s"',
  (kind) => {
    expect(closes({ kind })).toBe(1)
  },
)
