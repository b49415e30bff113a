'use client'

import type { ReactNode } from 'react'
import { ErrorSummary } from '#components/organize/error-summary.tsx'
import type { FormAction, FormValues } from '#components/organize/form-state.ts'
import { useForm } from '#components/organize/use-form.ts'
import { Select, TextArea, TextInput } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { resourceKindOrder, resourceKinds } from '#lib/resources/library/view'
import { t } from '#lib/translation/t'
import { TagField } from './tag-field.tsx'

const scope = 'resource'

type Props = {
  /** The signed-in person's id, under which the unsaved draft is stored. */
  who: string
  action: FormAction
  values: FormValues
  existingTags: readonly string[]
  button: string
}

/** The short form for a link that was looked up. Its button fits on a phone's first screen. */
export function SuggestionForm({ who, action, values, existingTags, button }: Props): ReactNode {
  const { state, failure, submit, field, typed, hasError } = useForm(action, {
    scope,
    defaults: (result) => ({ ...values, ...result.values }),
  })
  // Not translated: a key in the browser’s storage.
  const draftName = `resource ${values.url}`
  return (
    <form action={submit} className="grid gap-4">
      <UnsavedDraft who={who} name={draftName} answer={state} />
      <ErrorSummary failure={failure} scope={scope} />
      <TextInput {...field('title')} label={t('Title')} required />
      <TextArea {...field('line')} label={t('Why is it worth it?')} optional rows={2} />
      <details className="fold" open={hasError('url', 'kind', 'author', 'year', 'tags')}>
        <summary>{t('Tags and details')}</summary>
        <div className="grid gap-6 py-3">
          <TagField {...field('tags')} existing={existingTags} />
          <div className="grid items-start gap-x-4 gap-y-6 sm:grid-cols-3">
            {/* React resets a select after a form action. Changing the key remounts it with the new default value. */}
            <Select key={typed.kind} {...field('kind')} label={t('Type')}>
              {resourceKindOrder.map((kind) => (
                <option key={kind} value={kind}>
                  {resourceKinds()[kind].one}
                </option>
              ))}
            </Select>
            <TextInput {...field('author')} label={t('Author')} optional />
            <TextInput {...field('year')} label={t('Year')} optional inputMode="numeric" autoComplete="off" />
          </div>
          {/* Not `required`: a browser can't point to an empty field in a closed fold. */}
          <TextInput {...field('url')} inputMode="url" autoCapitalize="none" label={t('Web address')} />
        </div>
      </details>
      <div>
        <SubmitButton>{button}</SubmitButton>
      </div>
    </form>
  )
}
