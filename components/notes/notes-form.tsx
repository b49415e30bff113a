'use client'

import { type ReactNode, useState } from 'react'
import { Autosave } from '#components/editor/autosave.tsx'
import { notesDraftName } from '#components/editor/device-draft.ts'
import type { TextFormAction } from '#components/editor/editor-form-state.ts'
import { EditorNotices } from '#components/editor/editor-notices.tsx'
import { LockedWhileSaving } from '#components/editor/locked-while-saving.tsx'
import { MarkdownEditor } from '#components/editor/markdown-editor.tsx'
import { PreviewWithoutScripts, saveIntentOf } from '#components/editor/save-and-publish-buttons.tsx'
import { VersionList } from '#components/editor/saved-version-list.tsx'
import { type RenderText, TextPreview } from '#components/editor/text-preview.tsx'
import { useEditorForm } from '#components/editor/use-editor-form.ts'
import { Badge } from '#components/ui/badge.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { BoardPrivacyInfo } from '#domains/notes/board-privacy'
import type { NotesForEditor, StartedNotes } from '#domains/notes/view'
import type { TextHistory } from '#domains/site/rules-text-versions'
import { t } from '#lib/translation/t'
import { FoldedNotesFields } from './folded-notes-fields.tsx'
import { MissingBoardItems } from './missing-board-items.tsx'
import { notesToFormValues } from './notes-form-values.ts'
import { visibilityLabelOf } from './notes-readers-text.ts'
import { PhotosField } from './photos-field.tsx'
import { RenderedEventNotes } from './rendered-event-notes.tsx'
import { TypedTextWarnings } from './typed-text-warnings.tsx'

const scope = 'notes'

type Props = {
  /** The signed-in person's id, under which the unsaved draft is stored. */
  who: string
  action: TextFormAction
  eventId: string
  notes: StartedNotes
  board: NotesForEditor['board']
  missing: NotesForEditor['missing']
  history: TextHistory
  /** The attendance that the site counted, or null. */
  came: number | null
  record: BoardPrivacyInfo | null
  /** Who reads a save, and who gets an email. Null for a draft. */
  effects: string | null
}

/**
 * The form to edit an event's notes. Don't use the notes' revision as this component's `key`: without JavaScript, React
 * could not match the action's result to the form.
 */
export function NotesForm(props: Props): ReactNode {
  const { who, action, eventId, notes, board, missing, history, came, record, effects } = props
  const form = useEditorForm(action, { scope, saved: notesToFormValues(notes), history })
  const { state, submit, field, typed } = form
  const text = { textKind: 'notes', textId: eventId } as const
  const hasReaders = notes.visibility !== 'draft'
  const [marksNames, setMarksNames] = useState(false)
  const renderPreview: RenderText = (tree) => <RenderedEventNotes tree={tree} hadClosingRound={board === 'closed'} />

  return (
    <form action={submit} className="notes-editor">
      <div className="grid gap-4">
        <input type="hidden" name="eventId" value={eventId} readOnly />
        <EditorNotices
          {...{ scope, state, typed, history }}
          draft={{ who, name: notesDraftName(eventId) }}
          saveIntent={saveIntentOf(hasReaders)}
        />
        <SaveBar visibility={notes.visibility} effects={effects} />
      </div>
      <TypedTextWarnings {...{ record, typed }} onChathamHouseChange={setMarksNames} />
      <LockedWhileSaving className="notes-editor-text">
        {missing.length > 0 ? <MissingBoardItems items={missing} typed={typed} /> : null}
        <div className="grid gap-1.5">
          <MarkdownEditor
            {...field('markdown')}
            text={text}
            label={t('Notes')}
            names={marksNames ? record?.names : undefined}
            renderPreview={renderPreview}
            long
          />
          <Autosave text={text} />
        </div>
        {state.preview ? <TextPreview tree={state.preview} render={renderPreview} /> : null}
      </LockedWhileSaving>
      <LockedWhileSaving className="notes-editor-side">
        <PhotosField {...field('photos')} text={text} />
        <div className="mt-5">
          <FoldedNotesFields {...{ scope, form, notes, came, record }} />
          <VersionList history={history} />
        </div>
      </LockedWhileSaving>
    </form>
  )
}

function SaveBar({ visibility, effects }: Pick<StartedNotes, 'visibility'> & Pick<Props, 'effects'>): ReactNode {
  const hasReaders = visibility !== 'draft'

  return (
    <div className="flex items-center justify-between gap-3">
      <p className="text-fine">
        <Badge tone={hasReaders ? 'yes' : 'quiet'}>{visibilityLabelOf(visibility)}</Badge> {effects}
      </p>
      <div className="flex shrink-0 flex-wrap gap-2">
        <SubmitButton name="intent" value={saveIntentOf(hasReaders)}>
          {hasReaders ? t('Save') : t('Save draft')}
        </SubmitButton>
        <PreviewWithoutScripts />
      </div>
    </div>
  )
}
