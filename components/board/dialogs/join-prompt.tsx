'use client'

import { type ReactNode, useEffect } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { PrivacyNote } from '#components/board/privacy-note.tsx'
import { JoinForm } from '#components/board/seat/join-form.tsx'

/** Asks a visitor who tried to take part to join first. The command that they tried is sent once they have joined. */
export function JoinPrompt({ close }: { close: () => void }): ReactNode {
  const isSettled = useBoard(({ me, view }) => me !== null || view.stage === 'closed')
  // Signing in leaves the page, so the link carries the title. It would not carry "Post anonymously".
  const idea = useBoard(({ joinFor }) => (joinFor?.type === 'propose' && !joinFor.anonymous ? joinFor.title : ''))

  useEffect(() => {
    if (isSettled) close()
  }, [isSettled, close])

  return (
    <>
      <JoinForm idea={idea} scope="join-dialog" />
      <PrivacyNote />
    </>
  )
}
