import { useActionState } from 'react'
import { type FormState, type FormValues, initialFormState } from './form-state.ts'

type Options<State> = {
  /** The prefix of the fields' ids. Pass the same value to `ErrorSummary` or `FormErrors`. */
  scope?: string
  /** Returns the values that the fields show. By default, those that the action returned. */
  defaults?: (state: State) => FormValues
  /** The state before the first submit. Needed only if `initialFormState` is not a complete `State`. */
  initial?: State
}

/** Connects a form to its server action. Pass `submit` as the form's `action`, and spread `field(name)` on each field. */
export function useForm<State extends FormState>(
  action: (before: State, form: FormData) => Promise<State>,
  { scope, defaults = (state) => state.values, initial = initialFormState as State }: Options<NoInfer<State>> = {},
) {
  // A lost answer is empty: see survive-lost-answer.ts. The server needs the action itself, for forms without JavaScript.
  const act: typeof action =
    typeof window === 'undefined' ? action : async (before, form) => (await action(before, form)) ?? { ...before }
  const [state, submit] = useActionState<State, FormData>(act, initial as Awaited<State>)
  const { failure } = state
  const typed = defaults(state)
  const errors = failure?.fields ?? {}
  return {
    state,
    failure,
    submit,
    /** The values that the fields show. */
    typed,
    field: (name: string) => ({ scope, name, defaultValue: typed[name], errors: errors[name] }),
    /** Whether a field whose name starts with one of these prefixes has an error. */
    hasError: (...prefixes: string[]) => Object.keys(errors).some((name) => prefixes.some((p) => name.startsWith(p))),
  }
}
