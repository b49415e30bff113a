'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { linePlace } from '#components/board/live/places.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import type { LineView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'

/** A second click within `confirmWindowMs` confirms removing a note. One within `doubleClickMs` is ignored. */
const confirmWindowMs = 5_000
const doubleClickMs = 400

/** The button that removes a note. It asks for a second click for one's own note, and opens a dialog for others'. */
export function RemoveNoteButton({ line, mine, author }: { line: LineView; mine: boolean; author: string }): ReactNode {
  const { run } = useBoardLive()
  const openDialog = useDialog()
  const [armed, arm] = useState(false)
  const armedAt = useRef(0)
  const place = linePlace(line.id)
  const busy = useIsCommandPending(place)
  const command = { type: 'remove-line' as const, lineId: line.id }

  useEffect(() => {
    if (!armed) return
    const timer = setTimeout(() => arm(false), confirmWindowMs)
    return () => clearTimeout(timer)
  }, [armed])

  function handleClick(): void {
    if (!mine) {
      const text = removalText(bidiIsolate(line.text), author)
      openDialog({
        kind: 'confirm',
        title: t('Remove this note?'),
        text,
        choices: [{ yes: t('Remove note'), command }],
        place,
      })
      return
    }
    const now = performance.now()
    if (!armed) {
      armedAt.current = now
      arm(true)
    } else if (now - armedAt.current > doubleClickMs) {
      arm(false)
      void run(command, place)
    }
  }

  const word = armed ? t('Yes, remove') : t('Remove')
  return (
    <Button
      size="small"
      variant={mine ? 'quiet' : 'danger'}
      className={armed ? 'armed' : ''}
      aria-busy={busy}
      aria-label={`${word}: ${line.text}`}
      onClick={handleClick}
      onBlur={() => arm(false)}
    >
      {word}
      <BusyDots on={busy} />
    </Button>
  )
}

function removalText(note: string, author: string): string {
  return author
    ? t('“{note}” by {name} comes off the board and won’t be in the published notes.', {
        note,
        name: bidiIsolate(author),
      })
    : t('“{note}” comes off the board and won’t be in the published notes.', { note })
}
