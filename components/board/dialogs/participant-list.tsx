'use client'

import { type ReactNode, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { PersonName, PersonStatus } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { Button } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { PersonView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'

/** The list of participants. Moderators can appoint moderators, remove people, and let them back in. */
export function ParticipantList(): ReactNode {
  const people = useBoard((state) => state.view.people)
  const { refreshPresence } = useBoardLive()
  const present = useBoard((state) => state.present)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when someone comes or goes
  useEffect(refreshPresence, [present])

  return (
    <>
      {people.length === 0 ? <p className="text-muted">{t('Join the board to see who’s here.')}</p> : null}
      <ChangeNameButton />
      <ul className="people">
        {people.map((person) => (
          <PersonRow key={person.id} person={person} />
        ))}
      </ul>
      <RemovedPeople />
      <RefusalMessage place="people" />
    </>
  )
}

function PersonRow({ person }: { person: PersonView }): ReactNode {
  const { id, hidden, moderates } = person
  const mine = useBoard((state) => state.me?.id === id)
  const moderator = useBoard((state) => state.me?.moderator === true)
  return (
    <li>
      <PersonName person={person} marksGuests={moderator} />
      <PersonStatus id={id} />
      {person.table ? <span className="fact text-muted">{t('Table {table}', { table: person.table })}</span> : null}
      {moderates ? <Badge>{t('Moderator')}</Badge> : null}
      {hidden && (moderator || mine) ? (
        <span className="fact text-muted">
          {mine ? t('A moderator hid your name. Others see “Someone”.') : t('Name hidden')}
        </span>
      ) : null}
      {moderator ? <HideNameButton person={person} /> : null}
      <PersonActions person={person} mine={mine} />
    </li>
  )
}

/** Opens the dialog where a guest corrects their name or lets someone else join from this browser. */
function ChangeNameButton(): ReactNode {
  const name = useBoard(({ me }) => ((me?.guest || me?.hasBoardName) && !me.removed ? me.name : null))
  const openDialog = useDialog()
  if (name === null) return null

  return (
    <div className="board-line">
      <p>{tRich('You’re here as {name}.', { name: <bdi>{name}</bdi> })}</p>
      <Button size="small" variant="secondary" onClick={() => openDialog({ kind: 'name' })}>
        {t('Change name')}
      </Button>
    </div>
  )
}

function HideNameButton({ person: { id, name, hidden } }: { person: PersonView }): ReactNode {
  return (
    <CommandButton
      size="small"
      variant="secondary"
      place="people"
      command={{ type: hidden ? 'restore' : 'hide', what: 'person', targetId: id }}
      aria-label={hidden ? t('Restore name: {name}', { name }) : t('Hide name: {name}', { name })}
    >
      {hidden ? t('Restore name') : t('Hide name')}
    </CommandButton>
  )
}

type PersonActionsProps = { person: PersonView; mine: boolean }

function PersonActions({ person: { id, name, guest, moderates }, mine }: PersonActionsProps): ReactNode {
  const may = useBoard(({ me, view }) => me?.moderator === true && view.stage !== 'closed')
  const keepsContent = useBoard(({ view }) => view.settings.chathamHouse)
  const openDialog = useDialog()
  if (!may) return null
  const command = { type: 'remove-participant', participantId: id } as const
  const remove = () =>
    openDialog({
      kind: 'confirm',
      title: t('Remove {name}?', { name: bidiIsolate(name) }),
      text: removalText(keepsContent),
      choices: [
        { yes: t('Remove'), command },
        ...(keepsContent
          ? []
          : [{ yes: t('Remove with topics and notes'), command: { ...command, words: true as const } }]),
      ],
    })
  const stepDown = () =>
    openDialog({
      kind: 'confirm',
      title: t('Step down as a moderator?'),
      text: t('You can’t run this board anymore. Another moderator can add you back.'),
      choices: [{ yes: t('Step down'), command: { type: 'end-moderator', participantId: id } }],
    })
  return (
    <>
      {moderates && mine ? (
        <Button size="small" variant="secondary" aria-label={t('Step down as a moderator')} onClick={stepDown}>
          {t('Step down')}
        </Button>
      ) : moderates ? (
        <CommandButton
          size="small"
          variant="secondary"
          place="people"
          command={{ type: 'end-moderator', participantId: id }}
          aria-label={t('Remove {name} as moderator', { name })}
        >
          {t('Remove as moderator')}
        </CommandButton>
      ) : guest || mine ? null : (
        <CommandButton
          size="small"
          variant="secondary"
          place="people"
          command={{ type: 'make-moderator', participantId: id }}
          aria-label={t('Make moderator: {name}', { name })}
        >
          {t('Make moderator')}
        </CommandButton>
      )}
      {mine ? null : (
        <Button size="small" variant="danger" aria-label={t('Remove {name} from the board', { name })} onClick={remove}>
          {t('Remove')}
        </Button>
      )}
    </>
  )
}

/** Lists the people who were removed from the board, each with a button to let them back in. For moderators only. */
function RemovedPeople(): ReactNode {
  const removed = useBoard((state) => state.view.removed)
  const closed = useBoard((state) => state.view.stage === 'closed')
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
            {closed ? null : (
              <CommandButton
                size="small"
                variant="secondary"
                place="people"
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

function removalText(keepsContent: boolean): string {
  return keepsContent
    ? t(
        'They lose their votes but can still follow along. Under the Chatham House Rule, their topics and notes stay. You can let them back in.',
      )
    : t(
        'They lose their votes but can still follow along. Their topics and notes stay unless you remove those too. Anonymous topics always stay. You can let them back in.',
      )
}
