'use client'

import type { ComponentProps, KeyboardEvent, ReactNode } from 'react'

type Props = ComponentProps<'textarea'> & {
  /** What the field holds now. An invisible copy of it sets the height, as some browsers lack `field-sizing`. */
  text: string
}

/** A field that wraps and grows, but holds one line of text: Enter sends its form. */
export function GrowingField({ text, ...rest }: Props): ReactNode {
  return (
    <div className="growing-field">
      <div className="input" data-text={text} />
      <textarea
        {...rest}
        dir="auto"
        className="input"
        autoComplete="off"
        enterKeyHint="send"
        onKeyDown={submitOnEnter}
        onInput={({ currentTarget }) => joinLines(currentTarget)}
      />
    </div>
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
  if (!/[\n\t]/.test(field.value)) return

  const caret = field.selectionEnd
  field.value = field.value.replaceAll(/[\n\t]/g, ' ')
  field.setSelectionRange(caret, caret)
}
