'use client'

import type { ReactNode } from 'react'
import { Autosave } from '#components/editor/autosave.tsx'
import type { TextFormAction } from '#components/editor/editor-form-state.ts'
import { EditorNotices } from '#components/editor/editor-notices.tsx'
import { LockedWhileSaving } from '#components/editor/locked-while-saving.tsx'
import { MarkdownEditor } from '#components/editor/markdown-editor.tsx'
import { SaveAndPublishButtons, saveIntentOf } from '#components/editor/save-and-publish-buttons.tsx'
import { VersionList } from '#components/editor/saved-version-list.tsx'
import { TextPreview } from '#components/editor/text-preview.tsx'
import { useEditorForm } from '#components/editor/use-editor-form.ts'
import { Select, TextArea, TextInput } from '#components/ui/field.tsx'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { textRefOfLibraryPage } from '#domains/notes/editing/view-library-page-ref'
import { type EntryStatus, entryKinds } from '#domains/resources/library/view-library-page'
import type { TextHistory } from '#domains/site/rules-text-versions'
import { t } from '#lib/translation/t'
import { StartHereField } from './library-start-here-field.tsx'
import { TagField } from './tag-field.tsx'

const scope = 'entry'

type Props = {
  /** The signed-in organizer's id, under which the unsaved draft is stored. */
  who: string
  action: TextFormAction
  values: FormValues
  existingTags: readonly string[]
  history: TextHistory
  status: EntryStatus
  /** The address of the list that saving returns to. Without one, the editor stays open. */
  list?: string
}

/** The form to create or edit a library page. Keeps its values after an error or a preview. */
export function LibraryPageForm({ who, action, values, existingTags, history, status, list = '' }: Props): ReactNode {
  const { state, submit, field, typed } = useEditorForm(action, { scope, saved: values, history })
  const text = textRefOfLibraryPage(values.id ?? 'new')
  const isPublished = status === 'published'
  // Not translated: a key in the browser’s storage.
  const draftName = `entry ${values.id}`
  return (
    <form action={submit} className="grid max-w-[46rem] grid-cols-[minmax(0,1fr)] gap-6">
      <input type="hidden" name="id" value={typed.id} readOnly />
      <input type="hidden" name="list" value={list} readOnly />
      <EditorNotices
        {...{ scope, state, typed, history }}
        draft={{ who, name: draftName }}
        saveIntent={saveIntentOf(isPublished)}
      />
      <LockedWhileSaving className="grid grid-cols-[minmax(0,1fr)] gap-6">
        <TextInput {...field('title')} label={t('Title')} required />
        <TextArea
          {...field('description')}
          label={t('Description')}
          hint={t('One or two sentences, for lists and search engines.')}
          rows={2}
          required
        />
        <div className="grid items-start gap-x-4 gap-y-6 sm:grid-cols-3">
          {/* React resets a select after a form action. Changing the key remounts it with the new default value. */}
          <Select key={typed.kind} {...field('kind')} label={t('Type')}>
            {Object.entries(entryKinds()).map(([kind, word]) => (
              <option key={kind} value={kind}>
                {word}
              </option>
            ))}
          </Select>
          <TextInput {...field('author')} label={t('Author')} optional />
          <TextInput {...field('day')} type="date" label={t('Date')} required />
        </div>
        <div className="grid gap-1.5">
          <MarkdownEditor
            {...field('markdown')}
            text={text}
            label={t('Text')}
            hint={t(
              'Markdown: ## before a section, ``` around code with its language, [^1] for a footnote, [[ for a link to the library. Paste or drop pictures.',
            )}
            long
          />
          <Autosave text={text} />
        </div>
        {state.preview ? <TextPreview tree={state.preview} /> : null}
        <TagField
          {...field('tags')}
          existing={existingTags}
          hint={t('Put commas between them. People can search for tag:basics.')}
        />
        <TextArea
          {...field('ideas')}
          label={t('Questions for the table')}
          optional
          hint={t('One per line. Readers can propose them for the next event.')}
          rows={4}
        />
        <TextArea
          {...field('sources')}
          label={t('Based on')}
          optional
          hint={t('One source per line: what it is, then its web address if it has one.')}
          rows={3}
        />
        <StartHereField {...field('startHere')} />
      </LockedWhileSaving>
      <SaveAndPublishButtons isPublished={isPublished} unpublish="withdraw" />
      <VersionList history={history} />
    </form>
  )
}
