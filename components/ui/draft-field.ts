import type { Draft } from '#lib/http/form-drafts'

/** Returns a function for the props of each field of a plain form. After a refusal, they have its values and errors. */
export function draftFieldOf(draft: Draft | null, scope?: string) {
  return (name: string) => ({ scope, name, defaultValue: draft?.values[name], errors: draft?.failure?.fields?.[name] })
}
