'use client'

import { memo, type ReactNode, useEffect, useRef, useState } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { noteKindLabels } from '#components/board/live/labels-and-formatting.ts'
import { linePlace } from '#components/board/live/places.ts'
import { HiddenByModeratorNotice } from '#components/board/parts/hidden-by-moderator-notice.tsx'
import { useModeratorControls } from '#components/board/parts/on-demand-controls.ts'
import { PersonAvatar } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { Button } from '#components/ui/button.tsx'
import type { Id } from '#lib/board/model/state'
import { urlsOfLine } from '#lib/board/view/extract-urls'
import type { LineView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { OwnerAndDueDateLabel } from './action-owner-and-due.tsx'
import { AddToLibraryLink } from './add-to-library-link.tsx'
import { BoardNoteForm } from './board-note-form.tsx'
import { RemoveNoteButton } from './remove-note-button.tsx'

const noLines: readonly LineView[] = []

type Props = { topicId: Id; title: string; bare?: boolean; latestFirst?: boolean }

/** The notes of a topic, and the form to add one. `bare` leaves out the form. */
export function TopicNoteList({ topicId, title, bare = false, latestFirst = false }: Props): ReactNode {
  const lines = useBoard((state) => state.index.linesOf.get(topicId) ?? noLines)
  const mayWrite = useBoard(
    ({ me, view }) => me !== null && !me.removed && view.stage !== 'closed' && !view.notesWithheld,
  )
  return (
    <>
      {lines.length > 0 ? (
        <ul className="lines">
          {(latestFirst ? lines.toReversed() : lines).map((line) => (
            <Line key={line.id} line={line} />
          ))}
        </ul>
      ) : null}
      {mayWrite && !bare ? <BoardNoteForm topicId={topicId} title={title} /> : null}
    </>
  )
}

const Line = memo(function Line({ line }: { line: LineView }): ReactNode {
  const [editing, edit] = useState(false)
  const editButton = useRef<HTMLButtonElement>(null)
  const edited = useRef(false)
  const mine = useBoard(({ me }) => me !== null && line.authorId === me.id)
  const author = useBoard((state) => (mine ? '' : (state.index.people.get(line.authorId ?? '')?.name ?? '')))
  const closed = useBoard((state) => state.view.stage === 'closed')
  const moderation = useModeratorControls()
  const place = linePlace(line.id)
  useEffect(() => {
    if (edited.current && !editing) editButton.current?.focus()
    edited.current = editing
  }, [editing])
  if (editing)
    return (
      <li className="line">
        <BoardNoteForm topicId={line.topicId} title="" line={line} onDone={() => edit(false)} />
      </li>
    )
  return (
    <li className={line.pending ? 'line pending' : 'line'}>
      <span className={`line-kind fact line-${line.kind}`}>{noteKindLabels()[line.kind]}</span>
      <div className="line-body">
        <p dir={directionOf(line.text)} className={line.hidden ? 'hidden-words wrap-anywhere' : 'wrap-anywhere'}>
          <TextWithLinks text={line.text} whole={line.kind === 'link'} />{' '}
          {line.kind === 'action' ? <OwnerAndDueDateLabel line={line} /> : null}
          {author ? (
            <span className="line-author fact">
              {' '}
              <PersonAvatar id={line.authorId} /> <bdi>{author}</bdi>
            </span>
          ) : null}
        </p>
        {line.hidden ? null : <LibrarySuggestion line={line} mine={mine} />}
        {line.hidden ? <HiddenByModeratorNotice id={line.id} /> : null}
        <RefusalMessage place={place} />
      </div>
      {mine && !closed ? (
        <span className="line-acts needs-script">
          {line.hidden ? null : (
            <Button
              ref={editButton}
              size="small"
              variant="quiet"
              aria-label={t('Edit: {text}', { text: line.text })}
              onClick={() => edit(true)}
            >
              {t('Edit')}
            </Button>
          )}
          <RemoveNoteButton line={line} mine={mine} author={author} />
        </span>
      ) : null}
      {!moderation || (mine && !closed && !line.hidden) ? null : (
        <moderation.NoteMenu line={line}>
          {closed || mine ? null : <RemoveNoteButton line={line} mine={mine} author={author} />}
        </moderation.NoteMenu>
      )}
    </li>
  )
})

/** For a note with a link: tells its author that it is suggested for the library, and lets organizers add it. */
function LibrarySuggestion({ line, mine }: { line: LineView; mine: boolean }): ReactNode {
  const organizer = useBoard((state) => state.viewer.organizer === true)
  const [address] = urlsOfLine(line)
  if (!address) return null
  if (!organizer) return mine ? <p className="fact text-muted">{t('Suggested for the library')}</p> : null
  return <AddToLibraryLink key={address} address={address} />
}
