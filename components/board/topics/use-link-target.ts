import { useEffect } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { newTopicField } from '#components/board/live/places.ts'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { startProposing } from '#components/board/parts/focus-fields.ts'
import { useAfterHydration } from '#components/board/parts/use-after-hydration.ts'
import { mayPropose } from '#components/board/seat/people.ts'
import { wordsOf } from '#components/board/texts/text-commands.ts'
import { textOfField } from '#components/board/texts/text-homes.ts'
import { proposeFragment } from '#lib/paths'

/** Leads to what the page's link promised: the field for a new topic, or one topic's Vote button. */
export function useLinkTarget(idea: string): void {
  const { store, texts } = useBoardLive()
  const openDialog = useDialog()
  // Long lists are complete only by then.
  const isReady = useAfterHydration()

  useEffect(() => {
    if (!isReady) return

    const here = new URL(location.href)
    if (here.hash.startsWith('#topic-')) showTopic(here.hash.slice(1))

    const wantsToPropose = here.hash === proposeFragment || here.searchParams.has('idea')
    if (!wantsToPropose || !mayPropose(store.get())) return

    // Remove both, so that a reload doesn't ask again.
    here.searchParams.delete('idea')
    here.hash = ''
    history.replaceState(null, '', here)

    // The idea takes the field from a topic that was begun earlier.
    const begun = textOfField(store.get(), newTopicField)
    if (begun && !wordsOf(begun.command).includes(idea))
      texts.write(newTopicField, { type: 'propose', title: idea, details: '' }, null)
    startProposing(openDialog, idea)
  }, [isReady, idea, store, texts, openDialog])
}

function showTopic(titleId: string): void {
  const title = document.getElementById(titleId)
  const card = title?.closest<HTMLElement>('.topic')
  if (!title || !card) return

  card.dataset.linked = 'true'
  card.closest('details')?.setAttribute('open', '')
  card.scrollIntoView({ block: 'center', behavior: 'instant' })

  const target = card.querySelector<HTMLElement>('.vote') ?? title
  target.focus({ preventScroll: true })
}
