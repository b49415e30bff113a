'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { mayTakeOver } from '#components/board/seat/people.ts'
import { buttonClass } from '#components/ui/button-class.ts'
import { cx } from '#components/ui/cx.ts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { useModeratorIsMissed } from './use-moderator-is-missed.ts'

/** Names the acting moderator, or offers that role when the board waits for a moderator. */
export function ActingModeratorNotice(): ReactNode {
  const deputyId = useBoard((state) => state.view.deputyId)
  const name = useBoard((state) => state.index.people.get(state.view.deputyId ?? '')?.name)
  const mine = useBoard((state) => deputyId !== null && state.me?.id === deputyId && state.me.moderator)
  const away = useModeratorIsMissed()
  const begun = useBoard((state) => state.view.stage !== 'before')
  const anybody = useBoard((state) => state.longAway)
  const may = useBoard(mayTakeOver)
  const hasWithheldNotes = useBoard(({ view }) => Boolean(view.counts.withheld))
  if (!deputyId && !away) return null

  return (
    <div className={cx('board-message', away && 'stand-in')}>
      <p>
        {away ? `${begun ? t('The moderator has stepped away.') : t('No moderator is here right now.')} ` : ''}
        {away && !deputyId && !may && !hasWithheldNotes ? whoMayTakeOverText(anybody) : ''}
        {mine
          ? t('You’re the acting moderator until the moderator is back.')
          : deputyId
            ? actingModeratorText(name)
            : ''}
      </p>
      {away && may ? (
        <CommandButton
          size="small"
          variant="quiet"
          aria-label={t('Take over as moderator')}
          command={{ type: 'take-over' }}
        >
          {t('Take over')}
        </CommandButton>
      ) : null}
      {away ? <SignInLink /> : null}
    </div>
  )
}

/** The missing moderator may be this viewer, whose session has ended. */
function SignInLink(): ReactNode {
  const { slug } = useBoardEvent()
  const isSignedIn = useBoard(({ viewer }) => viewer.member !== null)
  if (isSignedIn) return null

  return (
    <a href={paths.signIn(paths.board(slug))} className={buttonClass({ size: 'small', variant: 'quiet' })}>
      {t('Sign in')}
    </a>
  )
}

function whoMayTakeOverText(anybody: boolean): string {
  return anybody ? t('Join the board to take over.') : t('After 3 minutes, anyone here can take over.')
}

function actingModeratorText(name: string | undefined): string {
  return name
    ? t('{name} is the acting moderator.', { name: bidiIsolate(name) })
    : t('Someone is the acting moderator.')
}
