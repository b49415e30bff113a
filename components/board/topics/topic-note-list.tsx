'use client'

import { memo, type ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { noteKindLabels } from '#components/board/parts/labels-and-formatting.ts'
import { MoreButton } from '#components/board/parts/more-button.tsx'
import { PersonAvatar } from '#components/board/parts/person-name.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { isModerator } from '#components/board/seat/people.ts'
import { cx } from '#components/ui/cx.ts'
import type { Id } from '#domains/board/model/state'
import type { LineView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { OwnerAndDueDateLabel } from './action-owner-and-due.tsx'
import { isOwnLine, mayRemoveLine } from './own-line.ts'

const noLines: readonly LineView[] = []

export function TopicNoteList({ topicId, latestFirst = false }: { topicId: Id; latestFirst?: boolean }): ReactNode {
  const lines = useBoard((state) => state.index.linesOf.get(topicId) ?? noLines)
  if (lines.length === 0) return null

  return (
    <ul className="lines">
      {(latestFirst ? lines.toReversed() : lines).map((line) => (
        <Line key={line.id} line={line} />
      ))}
    </ul>
  )
}

const Line = memo(function Line({ line }: { line: LineView }): ReactNode {
  const isOwn = useBoard((state) => isOwnLine(state, line))
  return (
    <li className={cx('line', line.pending && 'pending')}>
      <NoteText line={line} />
      <div className="line-foot">
        {/* An action's writer would be taken for its owner. */}
        {line.kind === 'action' ? null : <NoteAuthor authorId={line.authorId} isOwn={isOwn} />}
        <NoteMoreButton line={line} />
      </div>
    </li>
  )
})

/** A note's ⋯, if the viewer can do anything with the note. */
export function NoteMoreButton({ line }: { line: LineView }): ReactNode {
  const { pageTime } = useBoardLive()
  const hasMenu = useBoard(
    (state) => isModerator(state) || state.viewer.organizer || mayRemoveLine(state, line, pageTime),
  )
  if (!hasMenu) return null

  return <MoreButton label={t('More for {title}', { title: line.text })} dialog={{ kind: 'note', lineId: line.id }} />
}

export function NoteText({ line }: { line: LineView }): ReactNode {
  const { id, kind, text, hidden } = line
  return (
    <>
      <p dir={directionOf(text)} className={hidden ? 'hidden-words' : undefined}>
        {kind === 'note' || kind === 'link' ? null : (
          <span className={`line-kind line-${kind}`}>{noteKindLabels()[kind]}</span>
        )}{' '}
        <span>
          <TextWithLinks text={text} whole={kind === 'link'} />{' '}
          {kind === 'action' ? <OwnerAndDueDateLabel line={line} /> : null}
        </span>
      </p>
      {hidden ? <HiddenByModeratorNotice id={id} /> : null}
    </>
  )
}

export function NoteAuthor({ authorId, isOwn }: { authorId: Id | undefined; isOwn: boolean }): ReactNode {
  const name = useBoard(({ index }) => index.people.get(authorId ?? '')?.name)
  if (!name && !isOwn) return null

  return (
    <span className="line-author">
      <PersonAvatar id={authorId} />
      <bdi>{isOwn ? t('You') : name}</bdi>
    </span>
  )
}
