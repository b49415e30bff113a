'use client'

import { X } from 'lucide'
import type { ReactNode } from 'react'
import { RaiseHandButton } from '#components/board/bar/raise-hand-button.tsx'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { OnCallBadge, PersonName, PersonStatus } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { raisedHandsOf } from '#components/board/seat/people.ts'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import type { PersonView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { mayRunDiscussion } from './may-run-discussion.ts'
import { RaiseHandOnBehalfControl } from './raise-hand-for-other.tsx'

/** All raised hands in order. Whoever runs the discussion can call on them, lower them, and raise one for someone. */
export function RaisedHandsSheet({ close }: { close: () => void }): ReactNode {
  const topicId = useBoard(({ view }) => view.current?.topicId)
  const hands = useBoard(({ view }) => raisedHandsOf(view), haveSameItems)
  const runs = useBoard(mayRunDiscussion) && topicId !== undefined
  return (
    <>
      <p className="text-muted">{hands.length > 0 ? t('New voices go first.') : t('No hands are up.')}</p>
      <ol className="people hands">
        {hands.map((person) => (
          <li key={person.id}>
            <div className="person-facts min-w-0 flex-[1_1_7rem]">
              <PersonName person={person} />
              <OnCallBadge id={person.id} iconOnly />
              <PersonStatus id={person.id} fresh={runs} />
            </div>
            {runs ? <RaisedHandButtons topicId={topicId} person={person} close={close} /> : null}
          </li>
        ))}
      </ol>
      {runs ? (
        <div className="grid justify-items-start gap-3">
          <RaiseHandButton variant="secondary" />
          <RaiseHandOnBehalfControl topicId={topicId} />
        </div>
      ) : null}
      <RefusalMessage place="hands" />
    </>
  )
}

function RaisedHandButtons({
  topicId,
  person,
  close,
}: {
  topicId: Id
  person: PersonView
  close: () => void
}): ReactNode {
  const { id: participantId } = person
  const name = useBoard(({ index }) => index.people.get(participantId)?.name ?? person.name)
  return (
    <>
      <CommandButton
        size="small"
        variant="secondary"
        command={{ type: 'call-on', topicId, participantId }}
        aria-label={t('Call on {name}', { name })}
        onDone={close}
      >
        {t('Call on')}
      </CommandButton>
      <CommandButton
        size="small"
        variant="quiet"
        place="hands"
        command={{ type: 'lower-hand', topicId, participantId }}
        aria-label={t('Lower {name}’s hand', { name })}
      >
        <Icon of={X} />
      </CommandButton>
    </>
  )
}
