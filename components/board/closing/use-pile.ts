import { useEffect, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { viewerIdsOf } from '#components/board/live/store.ts'
import { useAnswers, useTypedIds } from '#components/board/takeaway/answers-context.tsx'
import { closingPileOf, wholeHour } from '#components/board/takeaway/topics-to-ask-about.ts'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { Id } from '#domains/board/model/state'

export type Pile = {
  /** The notes that are left, the front one first. Each is a topic's id, or `wholeHour`. */
  ids: Id[]
  /** The 3 in “1 of 3”. */
  total: number
  /** Takes off the front note, and any whose topic was hidden meanwhile. */
  turn(): void
  /** Starts a pile of this one note. */
  open(id: Id): void
}

const pileOf = (ids: Id[]) => ({ ids, total: ids.length })

/** The viewer's pile of questions. It is chosen once, so that no one else's answer changes it. */
export function usePile(mayWrite: boolean): Pile {
  const { store } = useBoardLive()
  const { setFocusedId } = useAnswers()
  const begunIds = useTypedIds()
  const hasTakeaway = useBoard(({ me }) => Boolean(me?.takeaway))
  // Not translated: a key.
  const askedKey = useBoard(({ me, viewer, view }) =>
    draftKey(viewerIdsOf(me, viewer)[0] ?? '', `asked ${view.closedAt}`),
  )

  // The server can't read the browser's storage, and the board has read it by the end of the first effects.
  const [isRestored, setIsRestored] = useState(false)
  useEffect(() => setIsRestored(true), [])

  function choosePile() {
    const wasAsked = hasTakeaway || (isRestored && readTabDraft(askedKey) !== null)
    return pileOf(closingPileOf(store.get(), { asks: mayWrite && !wasAsked, begunIds }))
  }

  const [pile, setPile] = useState(choosePile)
  const ids = useBoard(({ index }) => pile.ids.filter((id) => id === wholeHour || index.topics.has(id)), haveSameItems)

  // Stored drafts, and whether the viewer took part, may be known only after the first render.
  const [known, setKnown] = useState({ isRestored, mayWrite })
  if (known.isRestored !== isRestored || known.mayWrite !== mayWrite) {
    setKnown({ isRestored, mayWrite })
    setPile(choosePile())
  }

  function remove(...gone: Id[]): void {
    setPile((last) => ({ ...last, ids: last.ids.filter((id) => !gone.includes(id)) }))
  }

  // The viewer has answered in another form or on another device.
  if (ids[0] === wholeHour && hasTakeaway && !begunIds.includes(wholeHour)) remove(wholeHour)

  function turn(): void {
    if (ids[0] === wholeHour) storeTabDraft(askedKey, 'yes')
    setFocusedId(null)

    const hiddenIds = ids.filter((id) => store.get().index.topics.get(id)?.hidden)
    remove(...ids.slice(0, 1), ...hiddenIds)
  }

  function open(id: Id): void {
    setFocusedId(id)
    setPile(pileOf([id]))
  }

  return { ids, total: pile.total, turn, open }
}
