import { useEffectEvent, useLayoutEffect, useRef } from 'react'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Id } from '#domains/board/model/state'
import { type TextCommand, type TextDraft, wordsOf } from './text-commands.ts'
import { textOfField } from './text-homes.ts'

type Form = {
  /** Its name, from `places.ts`. Its refusals show at that place too. */
  field: string
  /** What it was filled with, such as the note to edit. That is no typed text. */
  prefilled?: TextDraft | undefined
  read(): TextDraft
  /** Fills the form with a text that it didn't get from the keyboard, or empties it. */
  show(text: TextCommand | null): void
}

type SendCallbacks = { onSent?: (() => void) | undefined; onSaved?: (() => void) | undefined }

/**
 * Makes a form the home of a typed text while it is open. Call `write` on each input. Its fields should be
 * uncontrolled, so that what was typed before the scripts started stays.
 */
export function useTextField({ field, prefilled, read, show }: Form) {
  const { store, texts, sendText } = useBoardLive()
  const storedId = useBoard((state) => textOfField(state, field)?.command.id)
  const shownId = useRef<Id | null>(null)

  const isTyped = (draft: TextDraft): boolean => wordsOf(draft) !== '' && !hasSameJson(draft, prefilled)

  function write(): void {
    const draft = read()
    shownId.current = texts.write(field, isTyped(draft) ? draft : null, shownId.current)
    store.clearRefusal(field)
  }

  // It was typed before the scripts started. `showStoredText` then tells the form about it.
  const keepEarlyText = useEffectEvent(() => isTyped(read()) && texts.write(field, read(), null))
  useLayoutEffect(() => {
    keepEarlyText()
    return store.openField(field)
  }, [store, field])

  function showStoredText(): void {
    const stored = textOfField(store.get(), field)?.command ?? null
    if ((stored?.id ?? null) === shownId.current) return

    shownId.current = stored?.id ?? null
    show(stored)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: it reads the store itself, whenever the stored text changes
  useLayoutEffect(showStoredText, [storedId])

  /** Makes what the form was filled with a typed text. */
  function keepPrefilled(): void {
    shownId.current ??= texts.write(field, read(), null)
  }

  /**
   * Moves the text to the outbox, unless the board would refuse it or first asks the viewer to join. `onSent` follows at
   * once if the field has nothing left to send.
   */
  function send({ onSent, onSaved }: SendCallbacks): void {
    if (shownId.current) void sendText(shownId.current, field).then(({ ok }) => ok && onSaved?.())

    showStoredText()
    if (!shownId.current) onSent?.()
  }

  /** Empties the field, for a button such as Cancel. */
  function discard(): void {
    shownId.current = texts.write(field, null, shownId.current)
    show(null)
  }

  return { write, keepPrefilled, send, discard }
}
