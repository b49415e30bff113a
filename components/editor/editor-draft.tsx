'use client'

import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { buttonClass } from '#components/ui/button-class.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { TextHistory } from '#domains/site/rules-text-versions'
import { t } from '#lib/translation/t'
import type { DraftPlace } from './device-draft.ts'
import { baseFields, DraftKeeper } from './draft-keeper.ts'
import { SavedAt } from './saved-version-list.tsx'

type Props = {
  place: DraftPlace
  typed: FormValues
  /** The values in the server's last answer. Empty before the first. */
  answer: FormValues
  history: TextHistory
  /** Called if the form doesn't show that answer, because more was typed after sending. */
  onOutdated: (answer: FormValues) => void
}

/** Keeps the enclosing editor's unsaved changes, and offers to discard those that it opened with. */
export function EditorDraft({ place, typed, answer, history, onOutdated }: Props): ReactNode {
  const inForm = useRef<HTMLDivElement>(null)
  const keeper = useRef<DraftKeeper>(null)
  const [isRestored, setIsRestored] = useState(false)
  const [resumed] = useState(answer.formId ? null : history.resumed)

  const start = useEffectEvent((form: HTMLFormElement) => {
    keeper.current = new DraftKeeper(form, place, typed)
    if (keeper.current.start(resumed)) setIsRestored(true)
  })
  useEffect(() => {
    const form = inForm.current?.closest('form')
    if (form) start(form)
    return () => keeper.current?.stop()
  }, [])

  const takeAnswer = useEffectEvent((values: FormValues) => {
    if (values.formId && keeper.current?.takeAnswer(values) === false) onOutdated(values)
  })
  // Before the editor reports its new text, which would pass for typing.
  useLayoutEffect(() => takeAnswer(answer), [answer])

  const isResumed = resumed !== null && !answer.formId
  const discardClass = buttonClass({ variant: 'secondary', size: 'small' })
  return (
    <>
      {['formId', ...baseFields].map((name) => (
        <input key={name} type="hidden" name={name} value={typed[name] ?? ''} readOnly />
      ))}
      <div ref={inForm} data-keeps-draft className="empty:hidden">
        {isRestored || isResumed ? (
          <Notice title={t('We kept your unsaved changes.')}>
            <p>
              {isResumed && !isRestored ? (
                <>
                  {tRich('They’re from {time}.', {
                    time: <SavedAt at={new Date(resumed.savedAt)} offsets={history.offsets} />,
                  })}{' '}
                </>
              ) : null}
              {tRich('Save them below, or <button>Discard changes</button>', {
                button: <button type="submit" formNoValidate name="intent" value="discard" className={discardClass} />,
              })}
            </p>
          </Notice>
        ) : null}
      </div>
    </>
  )
}
