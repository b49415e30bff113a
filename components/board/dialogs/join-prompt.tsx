'use client'

import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { PrivacyNote } from '#components/board/privacy-note.tsx'
import { JoinForm } from '#components/board/seat/join-form.tsx'
import { readSignInProgress } from '#components/board/seat/sign-in-progress.ts'
import { SignInSheet } from '#components/board/seat/sign-in-sheet.tsx'

type Props = {
  close: () => void
  /** Lets the dialog's title follow the step. */
  onSigningIn: (isSigningIn: boolean) => void
}

/** Asks a visitor who tried to take part to join first. The command that they tried is sent once they have joined. */
export function JoinPrompt({ close, onSigningIn }: Props): ReactNode {
  const { boardId } = useBoardLive()
  const isSettled = useBoard(({ me, view, rests }) => me !== null || rests || view.stage === 'closed')
  // A sign-in on another page brings the title back. It would not bring "Post anonymously".
  const idea = useBoard(({ joinFor }) => (joinFor?.type === 'propose' && !joinFor.anonymous ? joinFor.title : ''))
  const [isSigningIn, setSigningIn] = useState(() => readSignInProgress(boardId).isOpen === true)
  const backToName = useCallback(() => setSigningIn(false), [])

  useEffect(() => {
    if (isSettled) close()
  }, [isSettled, close])

  useEffect(() => onSigningIn(isSigningIn), [isSigningIn, onSigningIn])

  if (isSigningIn) return <SignInSheet idea={idea} leave={backToName} />

  return <JoinStep idea={idea} onSignIn={() => setSigningIn(true)} />
}

function JoinStep({ idea, onSignIn }: { idea: string; onSignIn: () => void }): ReactNode {
  const step = useRef<HTMLDivElement>(null)

  // After the sign-in step, the element that had the focus is gone.
  useEffect(() => {
    if (document.activeElement === document.body) step.current?.querySelector<HTMLElement>('input, a, button')?.focus()
  }, [])

  return (
    <div ref={step} className="contents">
      <JoinForm idea={idea} scope="join-dialog" onSignIn={onSignIn} />
      <PrivacyNote />
    </div>
  )
}
