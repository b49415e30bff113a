'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { ActButton } from '#components/board/parts/act-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { HideButton, Moderate } from '#components/board/parts/hidden.tsx'
import { IntroButton } from '#components/board/topics/intro.tsx'
import { TopicOrder, Unpark } from '#components/board/topics/moderate.tsx'
import { VoteButton } from '#components/board/voting/vote-button.tsx'
import { Button } from '#components/ui/button.tsx'
import type { TopicView } from '#lib/board/view/view'
import { apart } from '../live/words.ts'

/** The buttons at the foot of a topic's card. A moderator edits and withdraws their own topics in its menu. */
export function TopicActs({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status } = topic
  const hidden = topic.hidden === true
  const parked = status === 'parked'
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const closed = useBoard((state) => state.view.stage === 'closed')
  const mayStart = useBoard(({ view }) => view.phase === 'discussing' && view.current === null) && moderator
  if (closed || (status !== 'open' && !parked)) return null
  return (
    <>
      {mayStart && !parked && !hidden ? (
        <ActButton
          size="small"
          className="needs-script"
          data-home="stage"
          place={`topic ${topicId}`}
          order={{ type: 'start-topic', topicId }}
          aria-label={`Start discussing ${title}`}
        >
          Start
        </ActButton>
      ) : null}
      {parked ? <Unpark topic={topic} /> : null}
      <VoteButton hidden={hidden || parked} topicId={topicId} title={title} />
      <IntroButton topic={topic} />
      {moderator ? null : <OwnActs topic={topic} />}
    </>
  )
}

/** A moderator's menu for a topic. */
export function TopicMenu({ topic }: { topic: TopicView }): ReactNode {
  return (
    <Moderate name={topic.title}>
      <MenuActs topic={topic} />
    </Moderate>
  )
}

function MenuActs({ topic }: { topic: TopicView }): ReactNode {
  const { id, title, status } = topic
  const waits = status === 'open' || status === 'parked'
  const withdraws = useBoard(({ me }) => waits && me?.topics.includes(id) === true)
  const closed = useBoard((state) => state.view.stage === 'closed')
  const place = `topic ${id}`
  return (
    <>
      {closed ? null : <OwnActs topic={topic} />}
      {status === 'open' && !closed ? <TopicOrder topic={topic} /> : null}
      <HideButton what="topic" targetId={id} hidden={topic.hidden === true} name={title} place={place} />
      {withdraws || closed ? null : <Leave topic={topic} mine={false} />}
    </>
  )
}

/** Edits and withdraws one's own topic, for as long as it has not been discussed. */
function OwnActs({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, hidden } = topic
  const mine = useBoard(({ me }) => me?.topics.includes(topicId) === true)
  const openDialog = useDialog()
  if (!mine || (status !== 'open' && status !== 'parked')) return null
  return (
    <>
      {hidden ? null : (
        <Button
          size="small"
          variant="quiet"
          className="needs-script"
          aria-label={`Edit ${title}`}
          onClick={() => openDialog({ kind: 'edit', topicId })}
        >
          Edit
        </Button>
      )}
      <Leave topic={topic} mine />
    </>
  )
}

/** Takes a topic off the board, after a question. */
function Leave({ topic: { id: topicId, title }, mine }: { topic: TopicView; mine: boolean }): ReactNode {
  const openDialog = useDialog()
  const word = mine ? 'Withdraw' : 'Remove'
  return (
    <Button
      size="small"
      variant={mine ? 'quiet' : 'danger'}
      className="needs-script"
      aria-label={`${word} ${title}`}
      onClick={() =>
        openDialog({
          kind: 'confirm',
          title: mine ? 'Withdraw your topic?' : 'Remove this topic?',
          text: `“${apart(title)}” comes off the board. Everyone who voted for it gets their vote back.`,
          choices: [{ yes: word, order: { type: mine ? 'withdraw-topic' : 'remove-topic', topicId } }],
          place: `topic ${topicId}`,
        })
      }
    >
      {word}
    </Button>
  )
}
