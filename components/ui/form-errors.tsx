import type { ReactNode } from 'react'
import { t } from '#lib/translation/t'
import { fieldId } from './field.tsx'
import { Notice } from './notice.tsx'

type Props = { failure: { message: string; fields?: Record<string, string[]> } | null | undefined; scope?: string }

export function FormErrors({ failure, scope }: Props): ReactNode {
  if (!failure) return null
  const fields = Object.entries(failure.fields ?? {}).filter(([, messages]) => messages.length > 0)
  // If the message is already listed for a field, use a generic title instead of repeating it.
  const repeated = fields.some(([, messages]) => messages.includes(failure.message))
  return (
    <Notice tone="error" title={repeated ? t('Check the marked field.') : failure.message} first>
      {fields.length > 0 ? (
        <ul className="grid gap-1">
          {fields.map(([name, messages]) => (
            <li key={name}>
              <a href={`#${fieldId(name, scope)}`}>{messages.join(' ')}</a>
            </li>
          ))}
        </ul>
      ) : null}
    </Notice>
  )
}
