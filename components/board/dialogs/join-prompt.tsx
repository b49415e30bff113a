'use client'

import { type ReactNode, useEffect } from 'react'
import { JoinForm } from '#components/board/join-form.tsx'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { PrivacyNote } from '#components/board/privacy-note.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

type Props = { slug: string; idea: string; voting: boolean; close: () => void }

/** Asks a visitor who tried to take part to join first. The command that they tried is sent once they have joined. */
export function JoinPrompt({ slug, idea, voting, close }: Props): ReactNode {
  const joined = useBoard(({ me }) => me !== null)
  useEffect(() => {
    if (joined) close()
  }, [joined, close])
  return (
    <>
      <p>
        {voting
          ? t(
              'Everyone gets the same number of votes, so we need to know who’s voting. Your vote counts as soon as you join.',
            )
          : t('People on the board see who’s taking part. We’ll finish what you started as soon as you join.')}
      </p>
      <PrivacyNote />
      <JoinForm slug={slug} idea={idea} scope="join-dialog" />
      <div>
        <Button variant="secondary" onClick={close}>
          {t('Not now')}
        </Button>
      </div>
    </>
  )
}
