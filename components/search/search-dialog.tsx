'use client'

import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { Button } from '#components/ui/button.tsx'
import { paths } from '#lib/paths'
import { maxQueryLength, searchTooLongMessage } from '#lib/text/text-length'
import { t, tIn } from '#lib/translation/t'
import { ItemKindIcon } from './item-kind-icon.tsx'
import { iconKindOf, resultDetailsOf } from './search-results.tsx'
import { type Suggestion, useSuggestions } from './use-suggestions.ts'

/**
 * The search dialog. Focus stays in its field, and arrow keys select a suggestion. Enter opens the selected suggestion,
 * or the results page if none is selected.
 */
export function SearchDialog({ onClose }: { onClose: () => void }): ReactNode {
  const element = useRef<HTMLDialogElement>(null)
  const [typed, setTyped] = useState('')
  const [chosen, choose] = useState(-1)
  const lengthError = typed.length > maxQueryLength ? searchTooLongMessage() : ''
  const { found, similar } = useSuggestions(lengthError ? '' : typed)
  const id = useId()
  const optionId = (at: number) => `${id}-${at}`
  useEffect(() => element.current?.showModal(), [])
  useEffect(() => {
    if (chosen >= 0) document.getElementById(`${id}-${chosen}`)?.scrollIntoView({ block: 'nearest' })
  }, [chosen, id])
  const count = found?.length ?? 0
  const onKeyDown = (event: KeyboardEvent): void => {
    // Leave the keys to the input method (IME) while it composes a character.
    if (event.nativeEvent.isComposing) return
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step && count > 0) {
      event.preventDefault()
      // The selection wraps around, and includes the text field itself (index -1).
      choose(((chosen + 1 + step + count + 1) % (count + 1)) - 1)
    } else if (event.key === 'Enter' && chosen >= 0) {
      event.preventDefault()
      document.getElementById(optionId(chosen))?.click()
    }
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a native dialog
    <dialog
      ref={element}
      aria-label={t('Search')}
      className="question mt-[min(12dvh,6rem)] w-[min(40rem,calc(100vw-2rem))]"
      onClose={onClose}
      onClick={({ target }) => target === element.current && element.current.close()}
    >
      <form method="get" action={paths.search()} className="flex items-center gap-3">
        <input
          ref={(field) => field?.setCustomValidity(lengthError)}
          name="q"
          type="text"
          role="combobox"
          aria-label={t('Search for')}
          aria-autocomplete="list"
          aria-expanded={count > 0}
          aria-controls={`${id}-list`}
          aria-activedescendant={chosen >= 0 ? optionId(chosen) : undefined}
          autoComplete="off"
          enterKeyHint="search"
          dir="auto"
          className="input min-w-0 flex-1"
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value)
            choose(-1)
          }}
          onKeyDown={onKeyDown}
        />
        <Button type="submit">{tIn('verb', 'Search')}</Button>
      </form>
      {similar ? <p className="mt-3 text-fine text-muted">{t('No exact match. These come closest.')}</p> : null}
      <div id={`${id}-list`} role="listbox" aria-label={t('Suggestions')} className={count > 0 ? 'mt-4' : undefined}>
        {found?.map((result, at) => (
          <SearchSuggestionOption
            key={`${result.kind} ${result.id}`}
            id={optionId(at)}
            result={result}
            chosen={at === chosen}
            onOpen={() => element.current?.close()}
          />
        ))}
      </div>
      <p role="status" className={count > 0 ? 'sr-only' : 'mt-3 text-fine text-muted empty:hidden'}>
        {lengthError}
        {similar ? `${t('No exact match.')} ` : null}
        {found &&
          (count === 0
            ? t('Nothing found.')
            : t('{count, plural, one {# suggestion.} other {# suggestions.}}', { count }))}
      </p>
    </dialog>
  )
}

type SearchSuggestionOptionProps = { id: string; result: Suggestion; chosen: boolean; onOpen: () => void }

function SearchSuggestionOption({ id, result, chosen, onOpen }: SearchSuggestionOptionProps): ReactNode {
  return (
    <a
      id={id}
      role="option"
      aria-selected={chosen}
      tabIndex={-1}
      href={result.href}
      className={`flex gap-3.5 rounded-field p-2 text-ink no-underline wrap-anywhere hover:bg-soft ${chosen ? 'bg-rim-soft' : ''}`}
      onClick={onOpen}
    >
      <ItemKindIcon kind={iconKindOf(result)} />
      <span className="min-w-0">
        <bdi className="entry-title">{result.title}</bdi>
        <span className="fact block text-muted">{resultDetailsOf(result)}</span>
      </span>
    </a>
  )
}
