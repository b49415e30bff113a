'use client'

import { type ComponentProps, type ReactNode, useState } from 'react'
import { TextInput } from './field.tsx'

type Props = Omit<ComponentProps<typeof TextInput>, 'value' | 'defaultValue' | 'onChange' | 'ref'> & {
  defaultValue: string
  limit: number
  /** The message for a text that is longer than `limit`. */
  tooLong: string
}

/**
 * A field for a GET form. It keeps a text that is too long, says so, and stops the form from being sent, because servers
 * refuse a very long URL before any page can answer.
 */
export function LimitedTextInput({ limit, tooLong, errors, ...input }: Props): ReactNode {
  const [typed, setTyped] = useState<string | null>(null)
  const isTooLong = (typed ?? input.defaultValue).length > limit

  return (
    <TextInput
      {...input}
      ref={(field) => field?.setCustomValidity(isTooLong ? tooLong : '')}
      errors={isTooLong ? [tooLong] : errors}
      onChange={({ target }) => setTyped(target.value)}
    />
  )
}
