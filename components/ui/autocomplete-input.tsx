'use client'

import { Autocomplete } from '@base-ui/react/autocomplete'
import { type ReactNode, useState } from 'react'
import { fold } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { Field, type FieldProps } from './field.tsx'
import { useHydrated } from './use-hydrated.ts'

const normalizeForSearch = (text: string): string => fold(text).replaceAll(/[_/\s]+/g, ' ')

/**
 * An autocomplete option. `value` goes into the field. The list shows it, or `label` instead, above `words`. The search
 * also covers `words` and `aliases`. An alias is shown only when it matches the typed text.
 */
export type Suggestion = { value: string; label?: string; words: string; aliases?: string[] }

const matchingAlias = ({ aliases = [] }: Suggestion, typed: string) =>
  aliases.find((alias) => normalizeForSearch(` ${alias}`).includes(` ${normalizeForSearch(typed).trim()}`))

/** Whether an option matches the typed text: "new york" finds America/New_York. */
export function matchesSuggestion(option: Suggestion, typed: string): boolean {
  return (
    normalizeForSearch(`${option.value} ${option.words}`).includes(normalizeForSearch(typed).trim()) ||
    matchingAlias(option, typed) !== undefined
  )
}

type Props = FieldProps & {
  options: readonly Suggestion[]
  defaultValue?: string | undefined
  required?: boolean
}

/** A text field with suggestions. Without JavaScript, it uses the browser's datalist. */
export function AutocompleteInput({ options, defaultValue, required, ...field }: Props): ReactNode {
  const [typed, setTyped] = useState('')
  const hydrated = useHydrated()
  return (
    <Field {...field}>
      {({ name, ...control }) => (
        <>
          <Autocomplete.Root
            // Autocomplete reads `defaultValue` only once. This key remounts it when the form's response changes that
            // value.
            key={defaultValue}
            items={options}
            itemToStringValue={({ value }: Suggestion) => value}
            name={name}
            defaultValue={defaultValue ?? ''}
            onValueChange={setTyped}
            filter={matchesSuggestion}
            limit={40}
          >
            <Autocomplete.Input
              {...control}
              required={required}
              autoComplete="off"
              spellCheck={false}
              className="input"
              {...(!hydrated && { list: `${control.id}-options` })}
            />
            <Autocomplete.Portal>
              <Autocomplete.Positioner sideOffset={4} className="popup-place">
                <Autocomplete.Popup className="popup suggestions">
                  <Autocomplete.Empty className="px-3 text-fine text-muted">
                    <span className="block py-2">{t('No matches.')}</span>
                  </Autocomplete.Empty>
                  <Autocomplete.List>
                    {(option: Suggestion) => (
                      <Autocomplete.Item key={option.value} value={option} className="popup-item">
                        <span>
                          {option.label ?? option.value.replaceAll('_', ' ')}
                          {option.words ? (
                            <span className="block text-fine text-muted">
                              {(typed && matchingAlias(option, typed)) || option.words}
                            </span>
                          ) : null}
                        </span>
                      </Autocomplete.Item>
                    )}
                  </Autocomplete.List>
                </Autocomplete.Popup>
              </Autocomplete.Positioner>
            </Autocomplete.Portal>
          </Autocomplete.Root>
          {hydrated ? null : (
            <datalist id={`${control.id}-options`}>
              {options.map(({ value }) => (
                <option key={value} value={value} />
              ))}
            </datalist>
          )}
        </>
      )}
    </Field>
  )
}
