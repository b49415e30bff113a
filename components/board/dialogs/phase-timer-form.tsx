'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import { CommandButton, useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { isWaiting } from '#components/board/parts/waiting-commands.ts'
import { TextInput } from '#components/ui/field.tsx'
import { t, tIn } from '#lib/translation/t'

const presetMinutes = [1, 2, 3, 5]

/** Parses "1:30" or "4" (minutes) into seconds. Null if invalid. */
export function parseTimerLength(text: string): number | null {
  const match = /^(\d{1,2})(?::([0-5]\d))?$/.exec(text.trim())
  if (!match) return null
  const seconds = Number(match[1]) * 60 + Number(match[2] ?? 0)
  return seconds >= 10 && seconds <= 3600 ? seconds : null
}

/** A moderator's timer for proposing or voting, which everyone sees. The phase does not change when it ends. */
export function PhaseTimerForm({ close }: { close: () => void }): ReactNode {
  const { run, store } = useBoardLive()
  const [error, setError] = useState<string | null>(null)
  const busy = useIsCommandPending(
    boardPlace,
    (command) => command.type === 'start-clock' && !presetMinutes.includes(command.seconds / 60),
  )
  const submitCustomLength = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = event.currentTarget
    const seconds = parseTimerLength(String(new FormData(form).get('length')))
    const message = t('Enter minutes, like 4 or 1:30. The shortest time is 10 seconds, the longest 1 hour.')
    setError(seconds === null ? message : null)
    if (seconds === null) {
      store.announce(message)
      form.querySelector('input')?.focus()
      return
    }

    const command = { type: 'start-clock', seconds } as const
    if (!isWaiting(store.get(), command)) void run(command, boardPlace).then(close)
  }
  return (
    <div className="clock-lengths">
      {presetMinutes.map((minutes) => (
        <CommandButton
          key={minutes}
          variant="secondary"
          command={{ type: 'start-clock', seconds: minutes * 60 }}
          onDone={close}
        >
          {t('{minutes} min', { minutes })}
        </CommandButton>
      ))}
      <form noValidate onSubmit={submitCustomLength} className="clock-own">
        <TextInput
          scope="clock"
          name="length"
          label={t('Other length')}
          placeholder="1:30"
          autoComplete="off"
          errors={error ? [error] : []}
        />
        <SendButton variant="secondary" busy={busy}>
          {tIn('verb', 'Start')}
        </SendButton>
      </form>
    </div>
  )
}
