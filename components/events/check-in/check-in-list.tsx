'use client'

import { type ReactNode, useState } from 'react'
import { WithAvatar } from '#components/organize/with-avatar.tsx'
import { Button } from '#components/ui/button.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import {
  type CheckInGuest,
  checkInButtonLabel,
  checkInStatusText,
  checkInSummary,
  searchCheckInList,
} from '#lib/events/check-in/view'
import { guestDisplayName } from '#lib/events/guests/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { useCheckIns } from './use-check-ins.ts'
import { WalkInForm, type WalkInStart } from './walk-in-form.tsx'

/** The list shows at most this many guests. The search field finds the others. */
const maxShownGuests = 200

type CheckInListProps = {
  eventId: string
  guests: readonly CheckInGuest[]
  /** The time from which hosts can add walk-in guests. Null for a canceled event or a draft. */
  opens: WalkInStart | null
  isOrganizer: boolean
}

/** The guest list for check-in. A check-in shows at once, and its request is retried until it is saved. */
export function CheckInList({ eventId, guests, opens, isOrganizer }: CheckInListProps): ReactNode {
  const { shown, waiting, signedOut, refused, setCheckedIn: tick, add } = useCheckIns(eventId, guests)
  const [typed, setTyped] = useState('')
  const found = searchCheckInList(shown, typed)
  return (
    <div className="grid max-w-[46rem] gap-6">
      <p role="status" className="text-title">
        {checkInSummary(shown)}
      </p>
      {waiting > 0 || signedOut ? (
        <Notice tone="warning" title={signedOut ? t('You’re signed out.') : unsavedCheckInsText(waiting)}>
          {signedOut ? (
            <p>
              {waiting > 0 ? `${unsavedCheckInsText(waiting)} ` : null}
              {tRich('<link>Sign in</link> to go on. Nothing is lost.', {
                link: <TextLink href={paths.signIn(paths.organizeDoor(eventId))} />,
              })}
            </p>
          ) : (
            t('We’ll keep trying. You can go on, and even reload this page.')
          )}
        </Notice>
      ) : null}
      {refused ? <Notice tone="error" title={refused} /> : null}
      <TextInput
        scope="door"
        name="find"
        type="search"
        label={t('Find a guest')}
        autoComplete="off"
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {opens ? (
        <WalkInForm
          opens={opens}
          missing={found.length === 0 ? typed.trim() : ''}
          add={(who) => {
            setTyped('')
            return add(who)
          }}
          undo={(personId) => tick({ personId, came: false })}
        />
      ) : null}
      {found.length > 0 ? null : shown.length === 0 ? (
        <EmptyState>{t('No RSVPs yet.')}</EmptyState>
      ) : (
        <p className="text-muted">{t('No guest found. Try a part of the name.')}</p>
      )}
      <ul className="grid gap-2">
        {found.slice(0, maxShownGuests).map((guest) => (
          <li key={guest.personId} className="flex items-center justify-between gap-4 border-b border-line pb-2">
            <WithAvatar name={guest.name}>
              <bdi>{guestDisplayName(guest)}</bdi>
              <span className="block font-normal text-fine text-muted">{checkInStatusText(guest)}</span>
            </WithAvatar>
            <CheckInButton
              guest={guest}
              isOrganizer={isOrganizer}
              onClick={() => tick({ personId: guest.personId, came: !guest.came })}
            />
          </li>
        ))}
      </ul>
      {found.length > maxShownGuests ? (
        <p className="text-muted">
          {t('{count} more. Type a name to find them.', { count: found.length - maxShownGuests })}
        </p>
      ) : null}
    </div>
  )
}

type CheckInButtonProps = { guest: CheckInGuest; isOrganizer: boolean; onClick: () => void }

function CheckInButton({ guest, isOrganizer, onClick }: CheckInButtonProps): ReactNode {
  const label = checkInButtonLabel(guest, isOrganizer)
  if (!label) return isOrganizer ? null : <span className="shrink-0 text-fine text-muted">{t('Ask an organizer')}</span>
  return (
    <Button
      type="button"
      variant={guest.came || guest.state !== 'going' ? 'quiet' : 'secondary'}
      aria-label={`${label} ${guestDisplayName(guest)}`}
      onClick={onClick}
    >
      {label}
    </Button>
  )
}

function unsavedCheckInsText(waiting: number): string {
  return t('{count, plural, one {# check-in isn’t} other {# check-ins aren’t}} saved yet.', { count: waiting })
}
