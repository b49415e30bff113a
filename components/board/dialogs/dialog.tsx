'use client'

import { type MouseEvent, type ReactNode, type Ref, useEffect, useId, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { DialogKind } from '#components/board/parts/dialog-context.ts'
import { createLazyModuleHook } from '#components/board/parts/lazy-module-hook.ts'
import { EarlierTopics } from '#components/board/topics/earlier-topics.tsx'
import { TopicForm } from '#components/board/topics/form.tsx'
import { MergeTopicsDialogContent } from '#components/board/topics/merge-topics.tsx'
import { PaperVotesForm } from '#components/board/voting/paper-votes.tsx'
import { ResetVotesForm } from '#components/board/voting/reset-votes-form.tsx'
import { Button } from '#components/ui/button.tsx'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import { TimerAlertSettingsForm } from './alerts-form.tsx'
import { GuestNameForm } from './guest-name-form.tsx'
import { InviteDialogContent } from './invite.tsx'
import { JoinPrompt } from './join-prompt.tsx'
import { ModeratorLog } from './moderator-log.tsx'
import { ParticipantList } from './participant-list.tsx'
import { SettingsForm } from './settings-form.tsx'
import { ShortcutList } from './shortcut-list.tsx'

const titles = perLanguage(() => ({
  join: t('Join to take part'),
  propose: t('Propose a topic'),
  edit: t('Edit your topic'),
  people: t('People on this board'),
  name: t('Change your name'),
  acts: t('Moderator log'),
  invite: t('Invite people'),
  tables: tIn('group of people', 'Tables'),
  keys: t('Keyboard shortcuts'),
  signals: t('Sounds and alerts'),
  settings: t('Board settings'),
  paper: t('Paper votes'),
  merge: t('Merge with another topic'),
  fresh: t('Reset all votes?'),
}))

/** Dialogs without a form to submit. They get a Close button. */
const dialogsWithoutForm: readonly DialogKind['kind'][] = ['people', 'acts', 'invite', 'tables', 'keys', 'signals']

type Props = { dialog: DialogKind; onClose: () => void; liveRegionRef: Ref<HTMLDivElement> }

/** The board's modal dialog. It makes the page inert, so screen reader announcements go into `liveRegionRef`. */
export function BoardDialog({ dialog, onClose, liveRegionRef }: Props): ReactNode {
  const element = useRef<HTMLDialogElement>(null)
  const titleId = useId()
  const heading = useRef<HTMLHeadingElement>(null)
  const pressed = useRef<EventTarget | null>(null)
  useEffect(() => {
    element.current?.showModal()
    // Set the focus explicitly, or the browser would focus the first button, which may be a Remove button.
    const field = element.current?.querySelector<HTMLElement>('input:not([type=checkbox]), textarea')
    ;(field ?? heading.current)?.focus()
  }, [])
  const close = (): void => element.current?.close()
  // A text selection may end on the backdrop. Close only if the press also started on the backdrop.
  const closeOnBackdropClick = (event: MouseEvent): void => {
    if (event.target === element.current && pressed.current === element.current) close()
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a native dialog
    <dialog
      ref={element}
      aria-labelledby={titleId}
      className="dialog"
      onClose={onClose}
      onPointerDown={({ target }) => {
        pressed.current = target
      }}
      onClick={closeOnBackdropClick}
    >
      <div className="dialog-body">
        <h2 ref={heading} id={titleId} tabIndex={-1} className="text-title">
          {dialogTitleOf(dialog)}
        </h2>
        <DialogContent dialog={dialog} close={close} />
        {dialogsWithoutForm.includes(dialog.kind) ? (
          <div className="dialog-foot">
            <Button variant="secondary" onClick={close}>
              {t('Close')}
            </Button>
          </div>
        ) : null}
      </div>
      <div ref={liveRegionRef} />
    </dialog>
  )
}

function dialogTitleOf(dialog: DialogKind): string {
  if (dialog.kind === 'confirm') return dialog.title
  return dialog.kind === 'join' && dialog.voting ? t('Join to vote') : titles()[dialog.kind]
}

function DialogContent({ dialog, close }: { dialog: DialogKind; close: () => void }): ReactNode {
  const { run } = useBoardLive()
  switch (dialog.kind) {
    case 'propose':
      return (
        <>
          <TopicForm scope="dialog" idea={dialog.idea ?? ''} onDone={close} onCancel={close} />
          <EarlierTopics />
        </>
      )
    case 'join':
      return <JoinPrompt slug={dialog.slug} idea={dialog.idea} voting={dialog.voting} close={close} />
    case 'edit':
      return <TopicForm scope="dialog" topicId={dialog.topicId} onDone={close} onCancel={close} />
    case 'acts':
      return <ModeratorLog timeZone={dialog.timeZone} />
    case 'people':
      return (
        <PresenceRefresher>
          <ParticipantList />
        </PresenceRefresher>
      )
    case 'name':
      return <GuestNameForm close={close} />
    case 'signals':
      return <TimerAlertSettingsForm />
    case 'invite':
      return <InviteDialogContent address={dialog.address} slug={dialog.slug} />
    case 'tables':
      return <LazySplitTablesForm address={dialog.address} slug={dialog.slug} />
    case 'keys':
      return <ShortcutList />
    case 'settings':
      return <SettingsForm close={close} />
    case 'paper':
      return <PaperVotesForm close={close} />
    case 'merge':
      return <MergeTopicsDialogContent topicId={dialog.topicId} close={close} />
    case 'fresh':
      return <ResetVotesForm close={close} />
    case 'confirm':
      return (
        <>
          <p>{dialog.text}</p>
          <div className="flex flex-wrap gap-3">
            {dialog.choices.map(({ yes, command }) => (
              <Button
                key={yes}
                variant="danger"
                onClick={() => {
                  close()
                  void run(command, dialog.place)
                }}
              >
                {yes}
              </Button>
            ))}
            <Button variant="secondary" onClick={close}>
              {t('Cancel')}
            </Button>
          </div>
        </>
      )
  }
}

const useSplitForm = createLazyModuleHook(
  () => import('#components/board/tables/split-tables-form.tsx'),
  () => true,
)

function LazySplitTablesForm(props: { address: string | null; slug: string }): ReactNode {
  const code = useSplitForm()
  return code && <code.SplitTablesForm {...props} />
}

/** Reloads the list of connected people on mount, and whenever someone joins or leaves. */
function PresenceRefresher({ children }: { children: ReactNode }): ReactNode {
  const { refreshPresence: reloadPresence } = useBoardLive()
  const present = useBoard((state) => state.present)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the number of people changes
  useEffect(reloadPresence, [reloadPresence, present])
  return children
}
