'use client'

import { type ReactNode, useState } from 'react'
import { ApproveForm } from '#components/events/guests/approve-form.tsx'
import { TextInput } from '#components/ui/field.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { type CheckInListView, checkInDetails, checkInSummary, searchCheckInList } from '#domains/events/check-in/view'
import { guestDisplayName } from '#domains/events/guests/view'
import { t } from '#lib/translation/t'
import { CheckInListRow } from './check-in-row.tsx'
import { SavingProblems } from './saving-problems.tsx'
import { useCheckIns } from './use-check-ins.ts'
import { WalkInForm, type WalkInStart } from './walk-in-form.tsx'

/** The list shows at most this many guests. The search field finds the others. */
const maxShownGuests = 200

type CheckInListProps = {
  eventId: string
  list: CheckInListView
  past: boolean
  hybrid: boolean
  /** The time from which hosts can add walk-in guests. Null for a canceled event or a draft. */
  opens: WalkInStart | null
  isOrganizer: boolean
  approve: FormAction
}

/** The guest list for check-in. A check-in shows at once, and its request is retried until it is saved. */
export function CheckInList(props: CheckInListProps): ReactNode {
  const { eventId, list, past, hybrid, opens, isOrganizer, approve } = props
  const { shown, total, unsaved, signedOut, refused, remarks, setCheckedIn, add } = useCheckIns(eventId, list)
  const [typed, setTyped] = useState('')
  const found = searchCheckInList(shown, typed)

  return (
    <div className="grid max-w-[46rem] grid-cols-1 gap-4">
      <div role="status">
        <p className="truncate text-title">{checkInSummary(shown, { hybrid })}</p>
        <p className="h-5 truncate text-fine/5 text-muted">{checkInDetails(shown, total, past, { hybrid })}</p>
      </div>
      <SavingProblems eventId={eventId} unsaved={unsaved} signedOut={signedOut} refused={refused} />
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
          remarks={remarks}
          missing={found.length === 0 ? typed.trim() : ''}
          add={(who) => {
            setTyped('')
            return add(who)
          }}
          undo={(personId) => setCheckedIn({ personId, came: false })}
        />
      ) : null}
      {shown.length === 0 ? <p className="text-muted">{t('No RSVPs yet.')}</p> : null}
      {shown.length > 0 && found.length === 0 ? (
        <p className="text-muted">{t('No guest found. Try a part of the name.')}</p>
      ) : null}
      {/* The padding lets the last rows scroll out from behind `SavingProblems`. */}
      <ul className="grid gap-2 pb-32">
        {found.slice(0, maxShownGuests).map((guest) => (
          <CheckInListRow
            key={guest.personId}
            guest={guest}
            isOrganizer={isOrganizer}
            onPress={() => setCheckedIn({ personId: guest.personId, came: !guest.checkedIn })}
            onCount={(plusOnesHere) => setCheckedIn({ personId: guest.personId, came: true, plusOnesHere })}
          >
            {isOrganizer && !past && guest.state === 'to-approve' ? (
              <ApproveForm
                action={approve}
                eventId={eventId}
                personId={guest.personId}
                name={guestDisplayName(guest)}
              />
            ) : null}
          </CheckInListRow>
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
