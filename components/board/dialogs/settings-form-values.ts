import type { Refusal } from '#components/board/live/command-outbox.ts'
import { boardCheckboxes } from '#components/site/board-settings-checkboxes.ts'
import type { Settings } from '#domains/board/model/state'
import { parseTimeboxes, timeboxesFormatError } from '#domains/site/rules-timeboxes'

/** Errors by field name. Errors that belong to no single field are under `form`. */
export type FieldErrors = Partial<Record<string, string[]>>

/** Returns the errors that prevent sending the form, or null. The server validates everything else. */
export function validateSettingsForm(typed: FormData): FieldErrors | null {
  const read = (name: string) => parseTimeboxes(String(typed.get(name) ?? ''))
  const errors = {
    ...(!read('ladder')?.length && { ladder: [timeboxesFormatError()] }),
    ...(read('extensions') === null && { extensions: [timeboxesFormatError()] }),
  }
  return Object.keys(errors).length > 0 ? errors : null
}

/** Returns only the settings that were changed in the form, so that another moderator's concurrent changes are kept. */
export function changedSettings(opened: Settings, typed: FormData): Partial<Settings> {
  const text = (name: string) => String(typed.get(name) ?? '').trim()
  // An empty field gives NaN, which is sent as null. The server then answers with the allowed range.
  const number = (name: string) => (text(name) === '' ? Number.NaN : Number(text(name)))
  const next: Settings = {
    votesEach: number('votesEach'),
    ladder: ['ladder', 'extensions'].flatMap((name) => parseTimeboxes(text(name)) ?? []),
    romanVoteSeconds: typed.get('noThumbLimit') === null ? number('romanVoteSeconds') : 0,
    admission: text('admission') as Settings['admission'],
    ...(Object.fromEntries(boardCheckboxes().map(({ name }) => [name, typed.get(name) !== null])) as Pick<
      Settings,
      ReturnType<typeof boardCheckboxes>[number]['name']
    >),
  }
  const changed = (Object.keys(next) as (keyof Settings)[]).filter(
    (name) => String(next[name]) !== String(opened[name]),
  )
  return Object.fromEntries(changed.map((name) => [name, next[name]]))
}

export function fieldErrorsOfRefusal({ code, message, fields }: Refusal, sent: Partial<Settings>): FieldErrors {
  if (fields) {
    const found: FieldErrors = {}
    for (const [path, messages] of Object.entries(fields)) {
      const [, field = 'form', at] = path.split('.')
      const name = field === 'ladder' && Number(at) > 0 ? 'extensions' : field
      found[name] = [...(found[name] ?? []), ...messages]
    }
    return found
  }
  if (code === 'votes-spent') return { votesEach: [message] }
  const changedVotingRules = (['stacking', 'selfVotes', 'votesNamed'] as const).filter((name) => name in sent)
  if (code === 'votes-cast' && changedVotingRules.length > 0)
    return Object.fromEntries(changedVotingRules.map((name) => [name, [message]]))
  return { form: [message] }
}
