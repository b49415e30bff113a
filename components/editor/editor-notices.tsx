'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { TextHistory } from '#domains/site/rules-text-versions'
import { t } from '#lib/translation/t'
import type { DraftPlace } from './device-draft.ts'
import { EditorDraft } from './editor-draft.tsx'
import type { TextFormState } from './editor-form-state.ts'
import { parseOverlaps } from './form-overlaps.ts'
import { OverlapList } from './overlap-list.tsx'
import { VersionLabel } from './saved-version-list.tsx'
import { TextDiff } from './text-diff.tsx'

type Props = {
  draft: DraftPlace
  scope: string
  state: TextFormState
  typed: FormValues
  history: TextHistory
  /** The `intent` value of the Save button. */
  saveIntent: string
}

/** The top of the form for notes or a page: errors, merge and version notices, and the form's hidden fields. */
export function EditorNotices({ draft, scope, state, typed, history, saveIntent }: Props): ReactNode {
  const [outdated, setOutdated] = useState<FormValues>()
  const { failure, values } = state
  const shown: TextFormState = values === outdated ? { failure, values: {} } : state
  const { compared, theirChanges, isRestored, usedMineIn } = shown
  const overlaps = parseOverlaps(shown.values)
  const answer = useRef<HTMLDivElement>(null)
  // Focus the notice with the server's response, because the button that was pressed may be far down the page.
  useEffect(() => {
    if (state.failure || state.compared || state.isRestored || state.usedMineIn) answer.current?.focus()
  }, [state])
  return (
    <>
      {/* Enter triggers a form's first submit button. This hidden one comes first, so that Enter always saves. */}
      <button type="submit" name="intent" value={saveIntent} tabIndex={-1} aria-hidden="true" className="sr-only" />
      <EditorDraft place={draft} answer={values} onOutdated={setOutdated} {...{ typed, history }} />
      <div ref={answer} tabIndex={-1} className="grid scroll-mt-4 gap-5 rounded-field outline-none empty:hidden">
        <FormErrors failure={failure} scope={scope} />
        {usedMineIn ? (
          <Notice tone="success" title={t('Your version is in the editor.')}>
            {usedMineIn === 'markdown'
              ? t('Save to keep it. The text it replaced is under Versions.')
              : t('Save to keep it.')}
          </Notice>
        ) : null}
        {Object.keys(overlaps).length > 0 ? (
          <Section title={t('You both changed these lines')}>
            <p>{t('The saved version stays unless you use yours.')}</p>
            <OverlapList merged={overlaps} />
          </Section>
        ) : null}
        {theirChanges?.length ? (
          <Section title={t('Their changes')}>
            <p>{t('We added their changes to your text below.')}</p>
            <TextDiff changes={theirChanges} />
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
