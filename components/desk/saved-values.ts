import type { FormValues } from './form-state.ts'

/** A form after someone else saved first: a sentence for each field that both changed, and the values for its next save. */
export type Conflict = { fields: Record<string, string[]>; values: FormValues }

/** The hidden field `opened`: the saved values that a form starts from, to tell later who changed which. */
export function openedWith({ markdown: _hasVersions, ...saved }: FormValues): string {
  return JSON.stringify(saved)
}

/** The values in a form's field `opened`; null if it is missing or broken. */
export function openedValues({ opened = '' }: FormValues): FormValues | null {
  try {
    const values: unknown = JSON.parse(opened)
    const isValid = values instanceof Object && Object.values(values).every((value) => typeof value === 'string')
    return isValid ? (values as FormValues) : null
  } catch {
    return null
  }
}

const plain = (text = '') => text.replace(/\r\n?/g, '\n').trim()

/**
 * Joins a form with what someone else saved in the meantime. A field that only they changed gets their value. One that both
 * changed keeps the typed value, and names theirs. Without `opened`, every difference is named.
 * @param words - the name of each field within a sentence
 * @param inWords - the label of a value, such as an option of a select; null to show the value itself
 */
export function conflictIn(
  words: Readonly<Record<string, string>>,
  typed: FormValues,
  saved: FormValues,
  inWords: (name: string, value: string) => string | null = () => null,
): Conflict {
  const opened = openedValues(typed)
  const fields: Conflict['fields'] = {}
  const values: FormValues = { ...typed, revision: saved.revision ?? '', opened: openedWith(saved) }
  for (const [name, word] of Object.entries(words)) {
    const [mine, theirs, base] = [plain(typed[name]), plain(saved[name]), opened && plain(opened[name])]
    if (mine === theirs || theirs === base) continue
    if (mine === base) values[name] = saved[name] ?? ''
    else fields[name] = [`The saved ${word} is ${inWords(name, theirs) ?? quoted(theirs)}.`]
  }
  return { fields, values }
}

const quoted = (value: string) =>
  value === '' ? 'empty' : `“${value.length > 160 ? `${value.slice(0, 160)}…` : value}”`
