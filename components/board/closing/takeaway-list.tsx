'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { MoreButton } from '#components/board/parts/more-button.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { isModerator } from '#components/board/seat/people.ts'
import { IdleCup } from '#components/board/stage/timer.tsx'
import { NoteAuthor } from '#components/board/topics/topic-note-list.tsx'
import { cx } from '#components/ui/cx.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { TakeawayView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { shownTakeawaysOf } from './closed-board.ts'

/** Everyone's takeaways of the whole hour. If it `includesOwn`, the viewer's is the first. */
export function TakeawayList({ includesOwn }: { includesOwn: boolean }): ReactNode {
  const all = useBoard(shownTakeawaysOf, haveSameItems)
  const ownId = useBoard(({ me }) => me?.takeaway?.id)

  const own = includesOwn ? all.filter(({ id }) => id === ownId) : []
  const shown = [...own, ...all.filter(({ id }) => id !== ownId)]
  return (
    <ul className="takeaways">
      {shown.map((takeaway) => (
        <Takeaway
          key={takeaway.id}
          takeaway={takeaway}
          seed={String(all.indexOf(takeaway))}
          isOwn={takeaway.id === ownId}
        />
      ))}
      <li aria-hidden="true" className="closing-cup">
        <IdleCup />
      </li>
    </ul>
  )
}

type TakeawayProps = { takeaway: TakeawayView; isOwn: boolean }

function Takeaway({ takeaway, seed, isOwn }: TakeawayProps & { seed: string }): ReactNode {
  const { text, authorId } = takeaway
  return (
    <StickyNote as="li" seed={seed} className={cx('takeaway', text.length > 90 && 'long')}>
      <TakeawayText takeaway={takeaway} />
      <div className="line-foot">
        <NoteAuthor authorId={authorId} isOwn={isOwn} />
        <TakeawayMoreButton takeaway={takeaway} isOwn={isOwn} />
      </div>
    </StickyNote>
  )
}

export function TakeawayText({ takeaway: { id, text, hidden, pending } }: { takeaway: TakeawayView }): ReactNode {
  const isOffline = useBoard(({ stuck }) => stuck)
  return (
    <>
      <p dir={directionOf(text)} className={hidden ? 'hidden-words' : undefined}>
        <TextWithLinks text={text} />
      </p>
      {pending && isOffline ? <p className="fact text-muted">{t('Waiting for a connection')}</p> : null}
      {hidden ? <HiddenByModeratorNotice id={id} /> : null}
    </>
  )
}

export function TakeawayMoreButton({ takeaway: { id, text, hidden }, isOwn }: TakeawayProps): ReactNode {
  const hasMenu = useBoard(isModerator) || (isOwn && !hidden)
  if (!hasMenu) return null

  return <MoreButton label={t('More for {title}', { title: text })} dialog={{ kind: 'takeaway', lineId: id }} />
}
