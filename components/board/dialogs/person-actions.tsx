'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { takesChanges } from '#components/board/seat/people.ts'
import { Button } from '#components/ui/button.tsx'
import type { PersonView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'

type Props = { person: PersonView }

/** What a moderator can do with one person. The ⋯ of that person's row unfolds it. */
export function PersonActions({ person }: Props): ReactNode {
  const isOpen = useBoard(takesChanges)
  const cancelled = useBoard(({ view }) => view.cancelled)
  const mine = useBoard(({ me }) => me?.id === person.id)
  const actions = useRef<HTMLDivElement>(null)

  useEffect(() => void actions.current?.scrollIntoView({ block: 'nearest' }), [])

  return (
    <div ref={actions} className="person-actions">
      <HideNameButton person={person} />
      {isOpen && mine && person.moderates ? <StepDownButton person={person} /> : null}
      {isOpen && !mine ? <ModeratorRoleButton person={person} /> : null}
      {cancelled || mine ? null : <RemoveButton person={person} />}
    </div>
  )
}

function HideNameButton({ person }: Props): ReactNode {
  const { id, name, hidden } = person
  const ownsAction = useBoard(({ view }) => view.lines.some(({ ownerId }) => ownerId === id))
  if (ownsAction && !hidden) return <HideOwnerNameButton person={person} />

  return (
    <CommandButton
      size="small"
      variant="secondary"
      place="people"
      once
      command={{ type: hidden ? 'restore' : 'hide', what: 'person', targetId: id }}
      aria-label={hidden ? t('Restore name: {name}', { name }) : t('Hide name: {name}', { name })}
    >
      {hidden ? t('Restore name') : t('Hide name')}
    </CommandButton>
  )
}

/** Asks first, since Restore name doesn't undo all of it. */
function HideOwnerNameButton({ person: { id, name } }: Props): ReactNode {
  const openDialog = useDialog()
  const ask = () =>
    openDialog({
      kind: 'confirm',
      title: t('Hide the name {name}?', { name: bidiIsolate(name) }),
      text: t('Saved notes lose this name beside its actions, and won’t get it back if you show it again.'),
      choices: [{ yes: t('Hide name'), command: { type: 'hide', what: 'person', targetId: id } }],
    })

  return (
    <Button size="small" variant="secondary" aria-label={t('Hide name: {name}', { name })} onClick={ask}>
      {t('Hide name')}
    </Button>
  )
}

function StepDownButton({ person: { id } }: Props): ReactNode {
  const openDialog = useDialog()
  const stepDown = () =>
    openDialog({
      kind: 'confirm',
      title: t('Step down as a moderator?'),
      text: t('You can’t run this board anymore. Another moderator can add you back.'),
      choices: [{ yes: t('Step down'), command: { type: 'end-moderator', participantId: id } }],
    })

  return (
    <Button size="small" variant="secondary" aria-label={t('Step down as a moderator')} onClick={stepDown}>
      {t('Step down')}
    </Button>
  )
}

function ModeratorRoleButton({ person: { id, name, guest, moderates } }: Props): ReactNode {
  if (guest && !moderates) return null

  return (
    <CommandButton
      size="small"
      variant="secondary"
      place="people"
      command={{ type: moderates ? 'end-moderator' : 'make-moderator', participantId: id }}
      aria-label={moderates ? t('Remove {name} as moderator', { name }) : t('Make moderator: {name}', { name })}
    >
      {moderates ? t('Remove as moderator') : t('Make moderator')}
    </CommandButton>
  )
}

function RemoveButton({ person: { id, name } }: Props): ReactNode {
  const keepsContent = useBoard(({ view }) => view.settings.chathamHouse)
  const openDialog = useDialog()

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

  return (
    <Button size="small" variant="danger" aria-label={t('Remove {name} from the board', { name })} onClick={remove}>
      {t('Remove')}
    </Button>
  )
}

function removalText(keepsContent: boolean): string {
  return keepsContent
    ? t(
        'They lose their votes but can still follow along. Under the Chatham House Rule, their topics and notes stay. You can let them back in.',
      )
    : t(
        'They lose their votes but can still follow along. Their topics and notes stay unless you remove those too. A topic that’s running or has other people’s notes is then only hidden. Anonymous topics always stay. You can let them back in.',
      )
}
