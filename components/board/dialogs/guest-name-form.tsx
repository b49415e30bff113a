'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { useLeaveBoard } from '#components/board/seat/use-leave-board.ts'
import { Button } from '#components/ui/button.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

/** Lets a guest correct their name, or leave the board so that someone else can join from this browser. */
export function GuestNameForm({ close }: { close: () => void }): ReactNode {
  const { run } = useBoardLive()
  const leave = useLeaveBoard('leave', { keepsCall: false })
  const name = useBoard(({ me }) => me?.name ?? '')
  const staysHere = useBoard(({ me }) => !me?.guest)
  const isClosed = useBoard(({ view }) => view.stage === 'closed')
  const [errors, setErrors] = useState<string[]>([])

  async function save(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const typed = String(new FormData(event.currentTarget).get('name')).trim()
    if (!typed) return setErrors([t('Enter your name.')])
    const outcome = await run({ type: 'change-name', name: typed }, 'name')
    if (outcome.ok) close()
    else setErrors([outcome.refusal.message])
  }

  return (
    <>
      <form className="grid gap-4" noValidate onSubmit={(event) => void save(event)}>
        <TextInput
          scope="guest"
          name="name"
          label={t('Your name')}
          autoComplete="name"
          defaultValue={name}
          errors={errors}
        />
        <div className="flex flex-wrap gap-3">
          <Button type="submit">{t('Save name')}</Button>
          <Button variant="secondary" onClick={close}>
            {t('Cancel')}
          </Button>
        </div>
      </form>
      {/* Members sign out instead. */}
      {staysHere ? null : (
        <section aria-labelledby="not-you" className="grid justify-items-start gap-2 border-line border-t pt-4">
          <h3 id="not-you" className="text-lead">
            {t('Not you?')}
          </h3>
          <p className="text-muted">
            {t('Topics and votes from this browser stay on the board, but no one can change them from here anymore.')}
          </p>
          <Button size="small" variant="secondary" onClick={() => void leave()}>
            {isClosed ? t('I’m someone else') : t('Join as someone else')}
          </Button>
          <RefusalMessage place="leave" />
        </section>
      )}
    </>
  )
}
