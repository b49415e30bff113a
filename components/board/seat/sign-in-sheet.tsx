'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import { boardReturnPathOf } from './return-path.ts'
import { SignInCodeForm, SignInEmailForm, signInPlace } from './sign-in-forms.tsx'
import {
  forgetSignInProgress,
  readSignInProgress,
  type SignInProgress,
  updateSignInProgress,
} from './sign-in-progress.ts'

type Props = {
  /** The prefilled title of a topic, for someone who signs in on another page after all. */
  idea: string
  /** Called for Back, and once the viewer is signed in. */
  leave: () => void
}

/** The site's sign-in, without leaving the board: the email address, then the code. */
export function SignInSheet({ idea, leave }: Props): ReactNode {
  const { slug } = useBoardEvent()
  const [{ email = '', request }, update] = useStoredProgress()
  const isSignedIn = useBoard(({ viewer }) => viewer.member !== null)

  useEffect(() => {
    if (isSignedIn) leave()
  }, [isSignedIn, leave])

  const back = (
    <Button variant="quiet" onClick={leave}>
      {t('Back')}
    </Button>
  )
  if (request)
    return <SignInCodeForm email={email} request={request} startOver={() => update({ request: null })} back={back} />

  return <SignInEmailForm email={email} to={boardReturnPathOf(slug, idea)} onSent={update} back={back} />
}

/** Closing the sheet keeps the request, so that the code of its email can still be entered. */
function useStoredProgress(): [SignInProgress, (change: SignInProgress) => void] {
  const { boardId, store } = useBoardLive()
  const [progress, setProgress] = useState(() => readSignInProgress(boardId))

  useEffect(() => {
    const { joinFor } = store.get()
    updateSignInProgress(boardId, { isOpen: true, voteFor: joinFor?.type === 'vote' ? joinFor.topicId : null })

    return () => {
      store.clearRefusal(signInPlace)
      if (store.get().viewer.member) forgetSignInProgress(boardId)
      else updateSignInProgress(boardId, { isOpen: false })
    }
  }, [boardId, store])

  function update(change: SignInProgress): void {
    updateSignInProgress(boardId, change)
    setProgress({ ...progress, ...change })
  }

  return [progress, update]
}
