'use client'

import type { Root } from 'hast'
import { createContext, type ReactNode, use } from 'react'
import { ownFailureField } from '#components/ui/form/survive-lost-answer.ts'
import type { TextRef } from '#domains/notes/editing/rules'
import { fail, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

type Action<T> = (form: FormData) => Promise<Result<T>>

/** An autocomplete suggestion for a `[[link]]`. `insert` is the text that goes between the brackets. */
export type LinkCompletion = { kind: string; title: string; insert: string }

/** The editor's server actions. Each takes `textKind` and `textId`, which identify the text being edited. */
export type EditorActions = {
  autosave: Action<null>
  preview: Action<Root>
  upload: Action<string>
  findLinks: Action<LinkCompletion[]>
}

const Context = createContext<EditorActions | null>(null)

type Props = { actions: EditorActions; children: ReactNode }

export function EditorActionsProvider({ actions, children }: Props): ReactNode {
  return <Context value={actions}>{children}</Context>
}

export const unreachableFailure = () =>
  fail('overloaded', 'unreachable', t('We can’t reach the site. Check your connection and try again.'))

/**
 * Returns a function that calls one of the editor's server actions. That function never throws, so that a lost
 * connection doesn't replace the form with the error page.
 */
export function useEditorAction<Name extends keyof EditorActions>(
  name: Name,
  { textKind, textId = '' }: TextRef,
): (fields: Record<string, string | File>) => ReturnType<EditorActions[Name]> {
  const action: Action<unknown> | undefined = use(Context)?.[name]
  const send = async (fields: Record<string, string | File>) => {
    const form = new FormData()
    for (const [key, value] of Object.entries({ ...fields, textKind, textId, [ownFailureField]: '' }))
      form.set(key, value)
    return (await action?.(form).catch(() => null)) ?? unreachableFailure()
  }
  return send as (fields: Record<string, string | File>) => ReturnType<EditorActions[Name]>
}
