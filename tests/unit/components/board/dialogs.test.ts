import { createElement } from 'react'
import { expect, it } from 'vitest'
import { BoardDialog } from '#components/board/dialogs/dialog.tsx'
import type { DialogKind } from '#components/board/parts/dialog-context.ts'
import { withTopics } from '#tests/unit/board/boards'
import { drawn } from './drawn.ts'

const closes = (kind: DialogKind) => {
  const part = createElement(BoardDialog, { dialog: kind, onClose: () => undefined, liveRegionRef: null })
  return drawn(withTopics(), 'mo', part).match(/>Close</g)?.length ?? 0
}

it('shows Close in read-only dialogs, not in forms', () => {
  const shows: DialogKind[] = [
    { kind: 'people' },
    { kind: 'acts', timeZone: 'UTC' },
    { kind: 'invite', address: 'https://example.org/b/abc', slug: 'may' },
    { kind: 'keys' },
    { kind: 'signals' },
  ]
  for (const kind of shows) expect(closes(kind), kind.kind).toBe(1)
  for (const kind of ['propose', 'settings', 'paper'] as const) expect(closes({ kind }), kind).toBe(0)
})
