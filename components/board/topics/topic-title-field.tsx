'use client'

import type { ComponentProps, KeyboardEvent, ReactNode } from 'react'
import { Field } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

type Props = Pick<ComponentProps<'textarea'>, 'ref' | 'defaultValue' | 'onFocus' | 'onClick'> & {
  scope: string
  errors: string[]
  /** What the field holds now. An invisible copy of it sets the height, as some browsers lack `field-sizing`. */
  text: string
}

/** The field for a topic's title. It wraps and grows, but holds one line of text: Enter sends its form. */
export function TopicTitleField({ scope, errors, text, ...rest }: Props): ReactNode {
  return (
    <Field scope={scope} name="title" label={t('What should we talk about?')} errors={errors}>
      {(control) => (
        <div className="growing-field">
          <div className="input" data-text={text} />
          <textarea
            {...rest}
            {...control}
            dir="auto"
            className="input"
            placeholder={t('A question, or a problem')}
            autoComplete="off"
            enterKeyHint="send"
            {...(scope === 'page' && { 'data-key': 'propose' })}
            onKeyDown={submitOnEnter}
            onInput={({ currentTarget: field }) => {
              if (/[\n\t]/.test(field.value)) joinLines(field)
            }}
          />
        </div>
      )}
    </Field>
  )
}

export function submitOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  // Ignore an Enter that confirms IME input, as in Japanese. In Safari `isComposing` is already false by then, so only
  // the key code identifies such an Enter.
  if (event.key !== 'Enter' || event.nativeEvent.isComposing || event.keyCode === 229) return
  event.preventDefault()
  event.currentTarget.form?.requestSubmit()
}

function joinLines(field: HTMLTextAreaElement): void {
  const caret = field.selectionEnd
  field.value = field.value.replaceAll(/[\n\t]/g, ' ')
  field.setSelectionRange(caret, caret)
}
