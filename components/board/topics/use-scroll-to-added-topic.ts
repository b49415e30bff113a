import { useEffect } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'

// Not translated: a media query. The second part is for a phone that is held sideways.
const phone = '(width < 48rem), (height < 32rem)'

/** On a phone, scrolls to the topic that the viewer has just added. A larger screen stays at the field for the next one. */
export function useScrollToAddedTopic(): void {
  const waitingId = useBoard(({ pending }) => pending.findLast(({ command }) => command.type === 'propose')?.command.id)
  // It scrolls again once the topic is saved, since the server may give it another place in the list.
  const savedId = useBoard(({ index, added }) => {
    const topic = index.topics.get(added ?? '')
    return topic && !topic.pending ? topic.id : undefined
  })

  useScrollOnPhone(waitingId)
  useScrollOnPhone(savedId)
}

function useScrollOnPhone(topicId: string | undefined): void {
  useEffect(() => {
    if (!topicId || !matchMedia(phone).matches) return

    // By then the form's dialog has closed, which scrolls to the button that opened it.
    const frame = requestAnimationFrame(() => {
      if (!isTyping()) scrollToTopic(topicId)
    })
    return () => cancelAnimationFrame(frame)
  }, [topicId])
}

function isTyping(): boolean {
  const field = document.activeElement
  return field instanceof HTMLTextAreaElement && field.value !== ''
}

function scrollToTopic(topicId: string): void {
  const card = document.getElementById(`topic-${topicId}`)?.closest('.topic')
  if (!card) return

  // A card that slides to its place would be measured where it started.
  for (const animation of card.getAnimations()) animation.cancel()
  card.closest('details')?.setAttribute('open', '')
  card.scrollIntoView({ block: 'nearest', behavior: 'instant' })
}
