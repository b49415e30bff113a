'use client'

import { type MouseEvent, type ReactNode, useId, useRef } from 'react'
import { useFormStatus } from 'react-dom'
import { t } from '#lib/translation/t'
import { BusyDots } from './busy-dots.tsx'
import { Button } from './button.tsx'
import { type ButtonStyle, buttonClass } from './button-class.ts'
import { ignoreEarlyPress } from './ignore-early-press.ts'
import { useNativeSubmitPending } from './use-native-submit-pending.ts'
import { usePendingActionMark } from './use-pending-action-mark.ts'

type Props = ButtonStyle & {
  question: string
  text: string
  yes: string
  no?: string
  isDestructive?: boolean
  children: ReactNode
}

/** The dialog is gone by the second click of a double click, which would press whatever was beneath it. */
function ignoreSecondClick(): void {
  const ignore = (event: UIEvent): void => {
    if (event.detail < 2) return
    event.preventDefault()
    event.stopPropagation()
  }
  document.addEventListener('click', ignore, { capture: true, once: true })
}

/** A button that asks for confirmation before it submits: in a modal dialog, or without JavaScript in a popover. */
export function ConfirmButton({
  question,
  text,
  yes,
  no = t('Cancel'),
  isDestructive = true,
  children,
  ...buttonStyle
}: Props): ReactNode {
  const id = useId()
  const dialog = useRef<HTMLDialogElement>(null)
  const [submitter, leaving] = useNativeSubmitPending()
  const busy = useFormStatus().pending || leaving
  const mark = usePendingActionMark()
  const close = (): void => {
    dialog.current?.close()
    // `hidePopover` is missing in older browsers.
    dialog.current?.hidePopover?.()
  }
  const answer = (): void => {
    close()
    ignoreSecondClick()
  }
  const ask = (event: MouseEvent): void => {
    event.preventDefault()
    // A click before hydration may have opened the dialog as a popover. Close that before opening it as a modal.
    close()
    dialog.current?.showModal()
  }
  return (
    <>
      <Button {...buttonStyle} popoverTarget={id} aria-haspopup="dialog" aria-busy={busy} onClick={ask}>
        {children}
        <BusyDots on={busy} />
      </Button>
      <dialog
        ref={dialog}
        id={id}
        popover="auto"
        role="alertdialog"
        aria-labelledby={`${id}-question`}
        aria-describedby={`${id}-text`}
        className="question"
        onClickCapture={ignoreEarlyPress}
      >
        <h2 id={`${id}-question`} className="text-title wrap-anywhere">
          {question}
        </h2>
        <p id={`${id}-text`} className="mt-3 text-muted">
          {text}
        </p>
        <div className="answers mt-6 flex flex-wrap gap-3">
          <button
            type="submit"
            ref={submitter}
            className={buttonClass({ variant: isDestructive ? 'danger' : 'primary' })}
            onClick={answer}
            {...mark}
          >
            {yes}
          </button>
          <Button variant="secondary" popoverTarget={id} popoverTargetAction="hide" onClick={answer}>
            {no}
          </Button>
        </div>
      </dialog>
    </>
  )
}
