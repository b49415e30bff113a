'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { isWaiting } from '#components/board/parts/waiting-commands.ts'
import { BoardSettingsFields } from '#components/site/board-settings-fields.tsx'
import { boardSettingsFormValuesOf } from '#components/site/board-settings-form-values.ts'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'
import {
  changedSettings,
  type FieldErrors,
  fieldErrorsOfRefusal,
  validateSettingsForm,
} from './settings-form-values.ts'

export function SettingsForm({ close }: { close: () => void }): ReactNode {
  const { run, store } = useBoardLive()
  const current = useBoard((state) => state.view.settings)
  const [opened] = useState(current)
  const values = boardSettingsFormValuesOf(opened)
  const [errors, setErrors] = useState<FieldErrors>({})
  const busy = useIsCommandPending('settings')

  const showErrors = (form: HTMLFormElement, found: FieldErrors): void => {
    setErrors(found)
    const first = [...form.elements].find(
      (field) => field instanceof HTMLElement && found[field.getAttribute('name') ?? ''],
    )
    if (!(first instanceof HTMLElement)) return
    first.closest('details')?.setAttribute('open', '')
    first.focus()
  }

  async function save(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const form = event.currentTarget
    const typed = new FormData(form)
    const found = validateSettingsForm(typed)
    if (found) {
      store.announce(Object.values(found).flat().join(' '))
      showErrors(form, found)
      return
    }
    const settings = changedSettings(opened, typed)
    if (Object.keys(settings).length === 0) {
      close()
      return
    }

    const command = { type: 'change-settings', settings } as const
    if (isWaiting(store.get(), command)) return

    const outcome = await run(command, 'settings')
    if (outcome.ok) close()
    else showErrors(form, fieldErrorsOfRefusal(outcome.refusal, settings))
  }

  const field = (name: string) => ({ scope: 'settings', name, errors: errors[name] })
  return (
    <form className="grid gap-5" noValidate onSubmit={(event) => void save(event)}>
      <p className="text-muted">{t('Changes apply to this board right away, for everyone.')}</p>
      {errors.form ? <p className="refusal">{errors.form.join(' ')}</p> : null}
      <BoardSettingsFields field={field} values={values} isOneBoard />
      <div className="dialog-foot">
        <Button type="submit" aria-busy={busy}>
          {t('Save')}
          <BusyDots on={busy} />
        </Button>
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </form>
  )
}
