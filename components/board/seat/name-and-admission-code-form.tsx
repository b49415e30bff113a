'use client'

import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { readRoomCode } from '#components/board/live/room-code.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { cx } from '#components/ui/cx.ts'
import { TextInput } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { useBrowserValue } from '#components/ui/use-browser-value.ts'
import { t } from '#lib/translation/t'
import { joinButtonLabelOf } from './join-prompt-texts.ts'
import { needsSeat } from './people.ts'

type Field = 'name' | 'code'
const joinCodeRefusals = new Set(['code-needed', 'wrong-code'])

type Props = {
  scope: string
  /** The button “I have a seat”, unless the viewer is signed in. */
  haveSeat: ReactNode
  /** The opening sentence, which says what will happen after joining. */
  lead: string
  asksName?: boolean
  asksCode?: boolean
}

export function NameAndAdmissionCodeForm({
  scope,
  haveSeat,
  lead,
  asksName = false,
  asksCode = false,
}: Props): ReactNode {
  const { boardId, join, store } = useBoardLive()
  const form = useRef<HTMLFormElement>(null)
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<{ field: Field; message: string } | null>(null)

  const buttonLabel = useBoard(joinButtonLabelOf)
  const savesNoSeat = useBoard(needsSeat)
  const blocked = useBrowserValue(() => !navigator.cookieEnabled, false)

  const input = (name: Field) => form.current?.querySelector<HTMLInputElement>(`[name=${name}]`)

  useEffect(() => {
    const codeFromUrl = readRoomCode(boardId)
    const code = form.current?.querySelector<HTMLInputElement>('[name=code]')
    if (asksCode && codeFromUrl && code && !code.value) code.value = codeFromUrl
  }, [asksCode, boardId])

  function showError(field: Field, message: string): void {
    setError({ field, message })
    store.announce(message)
    input(field)?.focus()
  }

  async function send(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const name = input('name')?.value.trim() ?? store.get().viewer.seat?.name ?? ''
    const code = input('code')?.value.trim() ?? ''
    if (asksName && !name) return showError('name', t('Enter your name.'))
    if (asksCode && !code) return showError('code', t('Enter the board code. The moderator has it.'))
    setBusy(true)
    const outcome = await join(name, code)
    setBusy(false)
    if (!outcome.ok) {
      const { code: reason, message } = outcome.refusal
      return showError(asksCode && (joinCodeRefusals.has(reason) || !asksName) ? 'code' : 'name', message)
    }
    setError(null)
    store.announce(joinedText(name, savesNoSeat))
  }

  if (blocked)
    return (
      <Notice silent tone="warning" className="board-join" title={t('Your browser is blocking cookies.')}>
        {t('To join, allow cookies for this site and reload the page. You can follow along without them.')}
      </Notice>
    )

  const isMember = store.get().viewer.member !== null
  const errors = (field: Field) => (error?.field === field ? [error.message] : [])
  return (
    <form
      ref={form}
      className={cx('board-join needs-script', asksName && asksCode && 'asks-both')}
      noValidate
      onSubmit={(event) => void send(event)}
    >
      <p className="board-join-lead">{isMember ? t('To join, you need the board code or an RSVP.') : lead}</p>
      {asksName ? (
        <TextInput
          scope={scope}
          name="name"
          label={t('Your name')}
          autoComplete="name"
          placeholder={t('Your name')}
          defaultValue={store.get().viewer.invitedName}
          errors={errors('name')}
        />
      ) : null}
      {asksCode ? (
        <TextInput
          scope={scope}
          name="code"
          label={t('Board code')}
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          placeholder={t('Board code')}
          errors={errors('code')}
        />
      ) : null}
      {savesNoSeat ? <p className="field-hint basis-full">{t('This doesn’t save you a seat.')}</p> : null}
      <SendButton busy={busy}>{buttonLabel}</SendButton>
      {haveSeat}
    </form>
  )
}

function joinedText(name: string, savesNoSeat: boolean): string {
  if (savesNoSeat) return `${t('Your name is added.')} ${t('This doesn’t save you a seat.')}`

  return name ? t('You joined as {name}.', { name: bidiIsolate(name) }) : t('You joined.')
}
