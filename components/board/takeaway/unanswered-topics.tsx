'use client'

import { Pencil } from 'lucide'
import { type ReactNode, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { SavedElsewhere } from '#components/board/topics/saved-elsewhere.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { Id } from '#domains/board/model/state'
import type { TopicView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { useAnswers, useBegunIds } from './answers-context.tsx'
import { TakeawayNote } from './takeaway-note.tsx'
import { closingPileOf } from './topics-to-ask-about.ts'

const maxTitlesBehind = 2

/** The closing round's pile of topics that lack a takeaway. Unless it `asks`, it has only answers that were begun. */
export function UnansweredTopics({ asks }: { asks: boolean }): ReactNode {
  const begunIds = useBegunIds()
  const { focusedId, setFocusedId } = useAnswers()
  const pile = useBoard((state) => closingPileOf(state, asks, begunIds), haveSameItems)
  const [chosenId, setChosenId] = useState<Id | null>(null)
  const [savedId, setSavedId] = useState<Id | null>(null)

  const [front, ...behind] = startingWith(pile, [focusedId, chosenId, ...begunIds])
  if (!front && !savedId) return null

  function bringForward(topicId: Id): void {
    setChosenId(topicId)
    setFocusedId(topicId)
  }

  return (
    // Gets the focus after an answer, so that Tab leads to the next topic.
    <div id="unanswered-topics" data-home="unanswered-topics" tabIndex={-1} className="unanswered-topics needs-script">
      {behind
        .slice(0, maxTitlesBehind)
        .toReversed()
        .map((topic) => (
          <TitleBehind key={topic.id} topic={topic} onPress={() => bringForward(topic.id)} />
        ))}
      {front ? <TakeawayNote key={front.id} topic={front} onSaved={() => setSavedId(front.id)} /> : null}
      {savedId ? <SavedElsewhere topicId={savedId} /> : null}
    </div>
  )
}

/** Turns the pile to the first of these ids that it has. Topics before that go to the back, so all can be reached. */
function startingWith(pile: TopicView[], ids: readonly (Id | null)[]): TopicView[] {
  const at = ids.map((id) => pile.findIndex((topic) => topic.id === id)).find((index) => index >= 0) ?? 0
  return [...pile.slice(at), ...pile.slice(0, at)]
}

function TitleBehind({ topic, onPress }: { topic: TopicView; onPress: () => void }): ReactNode {
  return (
    <StickyNote seed={colorSeedOf(topic)} className="title-behind">
      <button
        type="button"
        aria-label={t('One sentence on “{title}”', { title: bidiIsolate(topic.title) })}
        onClick={onPress}
      >
        <bdi className="truncate">{topic.title}</bdi>
        <Icon of={Pencil} size={18} />
      </button>
    </StickyNote>
  )
}
