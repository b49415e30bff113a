'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import type { TextHistory } from '#domains/site/rules-text-versions'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import type { TextFormState } from './editor-form-state.ts'
import { SavedAt, VersionLabel } from './saved-version-list.tsx'
import { TextDiff } from './text-diff.tsx'

const mergeOutcomeTexts = perLanguage(() => ({
  merged: t('We added their changes to your text below.'),
  overlapping: t('We added their changes to your text below. Where you both wrote at the same place, it now has both.'),
  separate: t('This is how their text differs from yours. If you save yours, theirs stays under Versions.'),
}))

type Props = {
  /** The user's id and the form's name, which together form the storage key for unsaved changes in this tab. */
  draft: { who: string; name: string }
  scope: string
  state: TextFormState
  typed: FormValues
  history: TextHistory
  /** The `intent` value of the Save button. */
  saveIntent: string
}

/** The top of the form for notes or a page: errors, merge and version notices, and the form's hidden fields. */
export function EditorNotices({ draft, scope, state, typed, history, saveIntent }: Props): ReactNode {
  const { failure, compared, merge, isRestored, values } = state
  const answer = useRef<HTMLDivElement>(null)
  // Focus the notice with the server's response, because the button that was pressed may be far down the page.
  useEffect(() => {
    if (state.failure || state.compared || state.isRestored) answer.current?.focus()
  }, [state])
  const resumed = values.formId ? null : history.resumed
  return (
    <>
      {/* Enter triggers a form's first submit button. This hidden one comes first, so that Enter always saves. */}
      <button type="submit" name="intent" value={saveIntent} tabIndex={-1} aria-hidden="true" className="sr-only" />
      {['revision', 'opened', 'formId', 'resumedId'].map((name) => (
        <input key={name} type="hidden" name={name} value={typed[name]} readOnly />
      ))}
      <UnsavedDraft
        {...draft}
        answer={state}
        autosave={{
          pageId: history.formId,
          resumedAt: resumed && <SavedAt at={new Date(resumed.savedAt)} offsets={history.offsets} />,
        }}
      />
      <div ref={answer} tabIndex={-1} className="grid scroll-mt-4 gap-5 rounded-field outline-none empty:hidden">
        <FormErrors failure={failure} scope={scope} />
        {merge?.changes.length ? (
          <Section title={t('Their changes')}>
            <p>{mergeOutcomeTexts()[merge.outcome]}</p>
            <TextDiff changes={merge.changes} />
          </Section>
        ) : null}
        {compared ? (
          <Section title={t('Earlier version')}>
            <p>
              <VersionLabel version={compared.version} offsets={history.offsets} />
            </p>
            <VersionComparison {...compared} />
          </Section>
        ) : null}
        {isRestored ? (
          <Notice tone="success" title={t('That version is in the editor.')}>
            {t('Save to keep it. The text it replaced is under Versions.')}
          </Notice>
        ) : null}
      </div>
    </>
  )
}

function Section({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section aria-label={title} className="grid gap-3 border-line border-b pb-5">
      <h2 className="text-lead">{title}</h2>
      {children}
    </section>
  )
}

function VersionComparison({ version, changes }: NonNullable<TextFormState['compared']>): ReactNode {
  if (changes.length === 0) return <p>{t('It’s the same as the text in the editor.')}</p>
  return (
    <>
      <p>{t('Restoring it makes these changes in the editor. Nothing is saved or published yet.')}</p>
      <TextDiff changes={changes} />
      <p>
        <SubmitButton formNoValidate name="restore" value={version.id} variant="secondary" size="small">
          {t('Restore this version')}
        </SubmitButton>
      </p>
    </>
  )
}
