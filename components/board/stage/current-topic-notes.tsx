'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { OnlookerNote } from '#components/board/privacy-note.tsx'
import { isOnlooker, mayWriteNotes } from '#components/board/seat/people.ts'
import { BoardNoteForm } from '#components/board/topics/board-note-form.tsx'
import { NoteReaders } from '#components/board/topics/note-visibility-hint.tsx'
import { TopicNoteList } from '#components/board/topics/topic-note-list.tsx'
import { cx } from '#components/ui/cx.ts'
import { t } from '#lib/translation/t'
import { mayRunDiscussion } from './may-run-discussion.ts'
import { notesTopicOf } from './stage-topics.ts'
import { VoteByKeyboardHint } from './vote-by-keyboard-hint.tsx'

/**
 * The notes of the current topic, or of the one that just ended. The field stays while topics change, so that no one
 * loses it in the middle of a sentence. It comes first, with the newest note, so that both stay visible.
 */
export function CurrentTopicNotes(): ReactNode {
  const topic = useBoard(notesTopicOf)
  const count = useBoard(({ index }) => index.linesOf.get(topic?.id ?? '')?.length ?? 0)
  const withheld = useBoard(({ view }) => view.notesWithheld)
  const looksOn = useBoard(isOnlooker)
  const mayWrite = useBoard(mayWriteNotes) && topic !== undefined
  const runs = useBoard(mayRunDiscussion)

  return (
    // The column scrolls. Without the field, it has nothing else that a keyboard could reach.
    <section
      aria-labelledby="notes-title"
      data-home="notes-title"
      className={cx('stage-notes', !runs && 'field-on-demand')}
      tabIndex={mayWrite || count === 0 ? undefined : 0}
    >
      <div className="column-head">
        <h2 id="notes-title" tabIndex={-1}>
          {t('Notes')}
        </h2>
        <span className="column-count">{count || null}</span>
        <NoteReaders />
      </div>
      {mayWrite ? <BoardNoteForm topicId={topic.id} isMain /> : null}
      <VoteByKeyboardHint />
      {topic?.status === 'discussed' ? (
        <p className="fact text-muted">{t('On “{title}”', { title: bidiIsolate(topic.title) })}</p>
      ) : null}
      <OnlookerNote />
      {withheld && !looksOn ? (
        <p className="text-muted">{t('These notes are only for people who take part in the event.')}</p>
      ) : null}
      {count === 0 && !withheld ? <p className="fact text-muted">{t('No notes yet.')}</p> : null}
      {topic ? <TopicNoteList topicId={topic.id} latestFirst /> : null}
    </section>
  )
}
