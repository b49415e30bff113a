import { type ReactNode, type SubmitEvent, useEffect, useRef, useState } from 'react'
import { NewMemberHint } from '#components/people/new-member-hint.tsx'
import { Button } from '#components/ui/button.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { scrollIntoSight } from '#components/ui/scroll-into-sight.ts'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import { maxWalkInNameLength, type WalkInInput } from '#domains/events/check-in/view'
import { tooLongMessage } from '#lib/text/text-length'
import { isolateBidi } from '#lib/text/unicode'
import { t, tIn } from '#lib/translation/t'
import type { WalkInRemark } from './use-check-ins.ts'

/**
 * `at` is when hosts can start adding walk-in guests. `now` is true if the server rendered after that time. The first
 * client render uses `now` instead of the clock, to avoid a hydration mismatch.
 */
export type WalkInStart = { at: string; now: boolean }

type Props = {
  opens: WalkInStart
  /** The name that the host searched for without a match. It prefills the form. */
  missing: string
  remarks: readonly WalkInRemark[]
  /** Adds the guest, and returns the id to pass to `undo`. */
  add: (who: Omit<WalkInInput, 'id'>) => string
  undo: (id: string) => void
}

/** Adds someone who came without an RSVP. */
export function WalkInForm({ opens, missing, remarks, add, undo }: Props): ReactNode {
  const isOpen = useCanAddWalkIns(opens)
  const membersOnly = useIsMembersOnly()
  const [typed, setTyped] = useState<string | null>(null)
  const [unfolded, unfold] = useState(false)
  const [last, setLast] = useState<{ id: string; name: string } | null>(null)
  const form = useRef<HTMLFormElement>(null)
  if (!isOpen)
    return (
      <p className="text-muted">{t('From 2 hours before the start, you can add people who come without an RSVP.')}</p>
    )

  // Checked here, because the form is cleared before the server answers, which may be much later when offline.
  const isTooLong = [...(typed ?? missing).trim()].length > maxWalkInNameLength

  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault()
    form.current?.querySelector('input')?.focus()
    if (isTooLong) return

    const given = new FormData(event.currentTarget)
    const who = { name: String(given.get('name')).trim(), email: String(given.get('email')).trim() }
    setLast({ id: add(who), name: who.name })
    event.currentTarget.reset()
    setTyped(null)
    unfold(true)
  }
  return (
    <div className="grid gap-4">
      <details
        className="fold"
        open={unfolded || missing !== ''}
        onToggle={(event) => {
          if (missing === '') unfold(event.currentTarget.open)
        }}
      >
        <summary>{t('Add someone who’s here')}</summary>
        <form ref={form} onSubmit={submit} className="mt-3 grid max-w-[28rem] gap-4">
          <TextInput
            scope="walk-in"
            name="name"
            label={t('Name')}
            autoComplete="off"
            required
            value={typed ?? missing}
            errors={isTooLong ? [tooLongMessage(tIn('field', 'The name'), maxWalkInNameLength)] : undefined}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <TextInput
            scope="walk-in"
            name="email"
            type="email"
            label={t('Email')}
            hint={
              membersOnly
                ? t('For the notes. Only an organizer can add a new member this way.')
                : t('If they want the notes.')
            }
            optional
            autoComplete="off"
          />
          <NewMemberHint />
          <div>
            <Button type="submit">{t('Add and check in')}</Button>
          </div>
        </form>
      </details>
      {remarks.map((remark) => (
        <div key={remark.id} ref={scrollIntoSight}>
          <Notice tone="warning" title={<bdi>{remark.name}</bdi>}>
            {remarkText(remark)}
          </Notice>
        </div>
      ))}
      {last && !remarks.some(({ id, wasHere }) => id === last.id && wasHere) ? (
        <Notice tone="success" title={<bdi>{last.name}</bdi>}>
          <span className="flex flex-wrap items-center gap-3">
            {t('Added and checked in.')}
            <Button
              variant="secondary"
              size="small"
              aria-label={t('Undo adding {name}', { name: last.name })}
              onClick={() => {
                undo(last.id)
                setLast(null)
              }}
            >
              {t('Undo')}
            </Button>
          </span>
        </Notice>
      ) : null}
    </div>
  )
}

function remarkText({ wasHere, addressOwner }: WalkInRemark): string {
  if (wasHere) return t('Already checked in.')

  return addressOwner
    ? t('We left out the email address, which belongs to {name}.', { name: isolateBidi(addressOwner) })
    : t('We left out the email address, which belongs to someone with no name yet.')
}

/** Whether hosts can add walk-in guests yet. Turns true without a reload when the time comes. */
function useCanAddWalkIns({ at, now }: WalkInStart): boolean {
  const [isOpen, setOpen] = useState(now)
  useEffect(() => {
    if (isOpen) return
    const timer = setInterval(() => setOpen(Date.now() >= Date.parse(at)), 5_000)
    return () => clearInterval(timer)
  }, [isOpen, at])
  return isOpen
}
