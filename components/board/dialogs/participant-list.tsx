'use client'

import { Ellipsis } from 'lucide'
import { type ReactNode, useEffect, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { OnCallBadge, PersonName, PersonStatus } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { HaveSeatButton } from '#components/board/seat/have-seat-button.tsx'
import { LetInOrStatus, namesSettleMs } from '#components/board/seat/let-in.tsx'
import { hasGivenOnlyName, isModerator } from '#components/board/seat/people.ts'
import { useLeaveBoard } from '#components/board/seat/use-leave-board.ts'
import { Badge } from '#components/ui/badge.tsx'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { idsWithEqualNames } from '#domains/board/view/duplicate-names'
import type { PersonView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { PersonActions } from './person-actions.tsx'

/** The list of participants. Moderators can appoint moderators, remove people, and let them back in. */
export function ParticipantList(): ReactNode {
  const people = useBoard((state) => state.view.people)
  const { refreshPresence } = useBoardLive()
  const present = useBoard((state) => state.present)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when someone comes or goes
  useEffect(refreshPresence, [present])

  const marksEqualNames = useBoard((state) => isModerator(state) && !state.view.cancelled)
  const marked = idsWithEqualNames(marksEqualNames ? people : [])
  const hasMoved = useJustChanged(people.map(({ id }) => id).join(), namesSettleMs)

  return (
    <>
      {people.length === 0 ? <HowToSeePeople /> : null}
      <OwnNameLine />
      {marked.size > 0 ? (
        <p className="text-fine text-muted">
          {t('One person twice? Ask them to press “I have a seat”, or remove one of the two.')}
        </p>
      ) : null}
      <ul className="people">
        {people.map((person) => (
          <PersonRow key={person.id} person={person} hasEqualName={marked.has(person.id)} hasMoved={hasMoved} />
        ))}
      </ul>
      <RemovedPeople hasMoved={hasMoved} />
      <RefusalMessage place="people" />
    </>
  )
}

type RowProps = { person: PersonView; hasEqualName: boolean; hasMoved: boolean }

function PersonRow({ person, hasEqualName, hasMoved }: RowProps): ReactNode {
  const { id, name, hidden, moderates, table } = person
  const mine = useBoard((state) => state.me?.id === id)
  const moderator = useBoard(isModerator)
  const [isUnfolded, setUnfolded] = useState(false)

  return (
    <li className="person-row">
      <div className="person-facts">
        <PersonName person={person} marksGuests={moderator} />
        {hasEqualName ? <Badge tone="no">{t('Same name')}</Badge> : null}
        <OnCallBadge id={id} />
        <PersonStatus id={id} />
        {table ? <span className="fact text-muted">{t('Table {table}', { table })}</span> : null}
        {moderates ? <Badge>{t('Moderator')}</Badge> : null}
        <LetInOrStatus person={person} hasMoved={hasMoved} />
        {hidden && (moderator || mine) ? (
          <span className="fact text-muted">
            {mine ? t('A moderator hid your name. Others see “Someone”.') : t('Name hidden')}
          </span>
        ) : null}
      </div>
      {moderator ? (
        <button
          type="button"
          className="more"
          aria-label={t('More for {title}', { title: person.guest ? t('{name} (guest)', { name }) : name })}
          aria-expanded={isUnfolded}
          onClick={() => setUnfolded(!isUnfolded)}
        >
          <Icon of={Ellipsis} size={20} />
        </button>
      ) : null}
      {moderator && isUnfolded ? <PersonActions person={person} /> : null}
    </li>
  )
}

/** Lets a guest correct their name, or who they are. */
function OwnNameLine(): ReactNode {
  const name = useBoard(({ me, rests }) => ((me?.guest || me?.hasBoardName) && !rests && !me.removed ? me.name : null))
  const hasOnlyName = useBoard(hasGivenOnlyName)
  const isSignedIn = useBoard(({ viewer }) => viewer.member !== null)
  const leave = useLeaveBoard('leave', { keepsCall: true })
  const openDialog = useDialog()
  if (name === null) return null

  return (
    <div className="grid gap-2">
      <p className="wrap-anywhere">{tRich('You’re here as {name}.', { name: <bdi>{name}</bdi> })}</p>
      <div className="seat-buttons">
        <Button size="small" variant="secondary" onClick={() => openDialog({ kind: 'name' })}>
          {t('Change name')}
        </Button>
        {hasOnlyName && !isSignedIn ? (
          <HaveSeatButton size="small" onClick={() => openDialog({ kind: 'sign-in' })} />
        ) : null}
        {hasOnlyName || isSignedIn ? null : (
          <Button size="small" variant="quiet" onClick={() => void leave()}>
            {t('I’m someone else')}
          </Button>
        )}
      </div>
      <RefusalMessage place="leave" />
    </div>
  )
}

/** Lists the people who were removed from the board, each with a button to let them back in. For moderators only. */
function RemovedPeople({ hasMoved }: { hasMoved: boolean }): ReactNode {
  const removed = useBoard((state) => state.view.removed)
  const cancelled = useBoard((state) => state.view.cancelled)
  if (removed.length === 0) return null
  return (
    <section aria-labelledby="taken-off" className="grid gap-2">
      <h3 id="taken-off" className="text-lead">
        {t('Removed from this board')}
      </h3>
      <ul className="people">
        {removed.map((person) => (
          <li key={person.id}>
            <PersonName person={person} marksGuests />
            {cancelled ? null : (
              <CommandButton
                size="small"
                variant="secondary"
                place="people"
                aria-disabled={hasMoved}
                command={{ type: 'readmit-participant', participantId: person.id }}
                aria-label={t('Let {name} back in', { name: person.name })}
              >
                {t('Let back in')}
              </CommandButton>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Before the event, the board has no Join. */
function HowToSeePeople(): ReactNode {
  const beforeMeeting = useBoard((state) => state.beforeMeeting)

  return (
    <p className="text-muted">
      {beforeMeeting ? t('Vote or propose a topic to see who’s here.') : t('Join the board to see who’s here.')}
    </p>
  )
}
