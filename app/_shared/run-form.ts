import { refresh } from 'next/cache'
import type { z } from 'zod'
import { type FormState, type FormValues, formValues, initialFormState } from '#components/ui/form/form-state.ts'
import type { Actor } from '#lib/auth/actor'
import { currentActor } from '#lib/http/current-request'
import { parse } from '#lib/http/handler/parse-with-schema'
import { runAction } from '#lib/http/run-server-action'
import type { Failure, Result } from '#lib/result'

/** An edit conflict (someone else saved first): a message for each differing field, and values for the next save. */
type Conflict = { fields?: Record<string, string[]>; values: FormValues }

type FormActionSteps<Input, Value> = {
  command: (actor: Actor, input: Input) => Promise<Result<Value>>
  /** Runs after a success. Usually redirects. */
  done: (input: Input, value: Value, values: FormValues) => FormState | Promise<FormState>
  /** Runs on an edit conflict (someone else saved first). Returns null if the saved record no longer exists. */
  stale?: (actor: Actor, input: Input, values: FormValues) => Promise<Conflict | null>
  /** Runs after any other refusal of the command, and may change what the form shows. */
  refused?: (state: FormState & { failure: Failure }, input: Input) => FormState | Promise<FormState>
}

/**
 * The body of a server action: parses the form, and runs one command with a rate limit. After bad input or a refusal,
 * the form gets the failure and keeps its values.
 */
export async function runForm<Input, Value>(
  form: FormData,
  schema: z.ZodType<Input>,
  { command, done, stale, refused = (state) => state }: FormActionSteps<Input, Value>,
): Promise<FormState> {
  const values = formValues(form)
  const input = parse(schema, values)
  if (!input.ok) return { failure: input.failure, values }
  const result = await runAction((actor) => command(actor, input.value))
  if (result.ok) return done(input.value, result.value, values)
  const { failure } = result
  const conflict = failure.code === 'edited-meanwhile' && (await stale?.(await currentActor(), input.value, values))
  if (!conflict) return refused({ failure, values }, input.value)
  const { values: changed, ...differences } = conflict
  return { failure: { ...failure, ...differences }, values: { ...values, ...changed } }
}

/** The `done` of a switch, which shows its own result. A redirect would move the page, and drop its focus and typed text. */
export function stayOnPage(): FormState {
  refresh()
  return initialFormState
}
