'use client'

import { ChevronDown } from 'lucide'
import { type ReactNode, useEffect, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/context.tsx'
import { ActButton } from '#components/board/parts/act-button.tsx'
import { PersonName } from '#components/board/parts/person-name.tsx'
import { Said } from '#components/board/parts/said.tsx'
import { HandButton } from '#components/board/stage/hand-button.tsx'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#lib/board/model/state'
import type { BoardView, PersonView } from '#lib/board/view/view'
import { cx } from '../../ui/cx.ts'
import { sameItems } from '../live/index.ts'

/** The raised hands, in their order: people who haven't spoken yet come first. */
function handsOf({ people }: Pick<BoardView, 'people'>): PersonView[] {
  return people.filter(({ hand }) => hand).toSorted((a, b) => (a.hand ?? 0) - (b.hand ?? 0))
}

/** Who is speaking and who is next, with the button for your own hand, and for moderators those for everyone's. */
export function Speakers({ topicId }: { topicId: Id }): ReactNode {
  const speaker = useBoard(({ view, index }) => index.people.get(view.speakerId ?? ''))
  const hands = useBoard(({ view }) => handsOf(view), sameItems)
  const moderator = useBoard((state) => state.me?.moderator === true)
  const [next] = hands
  const busy = speaker !== undefined || next !== undefined
  useWhoIsAway(moderator, hands.length)
  return (
    <section aria-labelledby="speakers" className={cx('speakers', !busy && 'idle', moderator && 'moderated')}>
      <h3 id="speakers" className={busy ? 'speakers-title' : 'sr-only'}>
        {next && !speaker ? 'Waiting to speak' : 'Speaking'}
      </h3>
      {speaker ? (
        <p className="speaker">
          <bdi>{speaker.name}</bdi> is speaking
        </p>
      ) : null}
      {next ? (
        <ol className="hands">
          {hands.map((person) => (
            <Hand key={person.id} topicId={topicId} person={person} moderator={moderator} />
          ))}
        </ol>
      ) : null}
      {hands.length > 1 ? <p className="fact text-muted">New voices go first.</p> : null}
      <div className="speakers-acts needs-script">
        {moderator && next ? (
          <ActButton
            size="small"
            variant="secondary"
            data-key="floor"
            place="hands"
            once
            order={{ type: 'call-on', topicId, participantId: next.id }}
            aria-label={`Next speaker: ${next.name}`}
          >
            Next speaker
          </ActButton>
        ) : null}
        {moderator && speaker && !next ? (
          <ActButton
            size="small"
            variant="quiet"
            data-key="floor"
            place="hands"
            order={{ type: 'call-on', topicId, participantId: null }}
          >
            End {speaker.name}’s turn
          </ActButton>
        ) : null}
        <HandButton topicId={topicId} />
      </div>
      {moderator ? <RaiseFor topicId={topicId} /> : null}
      <Said place="hands" />
    </section>
  )
}

/** For moderators, refreshes who is away when hands or people change, so that they don't call on someone who has left. */
function useWhoIsAway(moderator: boolean, hands: number): void {
  const { lookAround } = useBoardLive()
  const present = useBoard((state) => state.present)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when someone comes or goes, too
  useEffect(() => {
    if (moderator && hands > 0) lookAround()
  }, [moderator, hands, present, lookAround])
}

function Hand({ topicId, person, moderator }: { topicId: Id; person: PersonView; moderator: boolean }): ReactNode {
  const { id, name } = person
  const mine = useBoard((state) => state.me?.id === id)
  return (
    <li>
      <PersonName person={person} mine={mine} fresh={moderator} />
      {moderator ? (
        <span className="needs-script">
          <ActButton
            size="small"
            variant="quiet"
            place="hands"
            order={{ type: 'call-on', topicId, participantId: id }}
            aria-label={`Call on ${name}`}
          >
            Call on
          </ActButton>
          <ActButton
            size="small"
            variant="quiet"
            place="hands"
            order={{ type: 'lower-hand', topicId, participantId: id }}
            aria-label={`Lower ${name}’s hand`}
          >
            Lower
          </ActButton>
        </span>
      ) : null}
    </li>
  )
}

/** For people in the room without a phone. */
function RaiseFor({ topicId }: { topicId: Id }): ReactNode {
  const [open, unfold] = useState(false)
  return (
    <details className="fold needs-script" onToggle={(event) => unfold(event.currentTarget.open)}>
      <summary>Raise a hand for someone</summary>
      {open ? <RaiseForm topicId={topicId} /> : null}
    </details>
  )
}

function RaiseForm({ topicId }: { topicId: Id }): ReactNode {
  const people = useBoard(({ view }) => view.people.filter(({ hand }) => !hand), sameItems)
  const [chosen, choose] = useState('')
  const id = people.some((person) => person.id === chosen) ? chosen : ''
  return (
    <div className="raise-for">
      <span className="select">
        <select aria-label="Whose hand" className="input" value={id} onChange={(event) => choose(event.target.value)}>
          <option value="">Choose a person</option>
          {people.map((person) => (
            <option key={person.id} value={person.id}>
              {person.name}
            </option>
          ))}
        </select>
        <Icon of={ChevronDown} />
      </span>
      {id ? (
        <ActButton variant="secondary" place="hands" order={{ type: 'raise-hand', topicId, participantId: id }}>
          Raise
        </ActButton>
      ) : (
        <Button variant="secondary" aria-disabled>
          Raise
        </Button>
      )}
    </div>
  )
}
