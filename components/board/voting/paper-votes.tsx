'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { paperVoteCommandsFromForm } from '#components/board/live/paper-vote-commands.ts'
import { Button } from '#components/ui/button.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

/** The form in which the moderator enters the votes of people without a phone. */
export function PaperVotesForm({ close }: { close: () => void }): ReactNode {
  const { run, store } = useBoardLive()
  const voters = useBoard((state) => state.view.paperVoters)
  const topics = useBoard((state) => state.view.topics.filter(({ status }) => status === 'open'), haveSameItems)
  const [error, setError] = useState<{ name: string; message: string } | null>(null)

  async function save(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const form = event.currentTarget
    setError(null)
    for (const command of paperVoteCommandsFromForm(store.get().view, new FormData(form))) {
      const outcome = await run(command, 'paper')
      if (outcome.ok) continue
      const name = 'topicId' in command ? command.topicId : 'voters'
      setError({ name, message: outcome.refusal.message })
      form.querySelector<HTMLElement>(`[name="${name}"]`)?.focus()
      return
    }
    close()
  }

  const field = (name: string) => ({ scope: 'paper', name, errors: error?.name === name ? [error.message] : [] })
  const number = { inputMode: 'numeric', autoComplete: 'off', className: 'paper-count' } as const
  return (
    <form className="grid gap-5" noValidate onSubmit={(event) => void save(event)}>
      <p className="text-muted">
        {t('Enter votes for people without a phone. They’re marked as paper votes on the cards.')}
      </p>
      <TextInput {...field('voters')} {...number} label={t('People voting on paper')} defaultValue={voters} />
      {topics.length > 0 ? (
        <fieldset className="grid gap-3">
          <legend className="field-label">{t('Their votes')}</legend>
          {topics.map(({ id, title, paperVotes = 0 }) => (
            <div key={id} className="paper-topic">
              <TextInput {...field(id)} {...number} label={<bdi>{title}</bdi>} defaultValue={paperVotes} />
            </div>
          ))}
        </fieldset>
      ) : null}
      <div className="flex flex-wrap gap-3">
        <Button type="submit">{t('Save')}</Button>
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </form>
  )
}
