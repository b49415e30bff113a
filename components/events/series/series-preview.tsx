import type { ReactNode } from 'react'
import { PreviewBeforeSave } from '#components/events/edit/confirm-event-change.tsx'
import { HourCycleText } from '#components/ui/hour-cycle.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { previewFingerprintOf } from '#domains/events/series/rules-preview-fingerprint'
import type { SeriesPlan } from '#domains/events/series/view'
import type { FormattedSeriesPlan } from '#domains/events/series/view-preview'
import { joinWithAnd } from '#lib/text/wording'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
import { describeInviteDays } from './series-options.tsx'

type Props = {
  plan: FormattedSeriesPlan
  /** Whether this preview replaces an earlier one that is out of date. */
  again: boolean
  children?: ReactNode
}

export function SeriesPreview({ plan, again, children }: Props): ReactNode {
  const { dates, goesOn, gapDays, newInvitation, newStarts, exceptions } = plan
  return (
    <PreviewBeforeSave
      title={again ? t('This has changed. Check it, then save.') : t('Not saved yet. Check what happens first.')}
      seen={previewFingerprintOf(plan)}
    >
      {dates.length === 0 ? <p>{t('There are no more dates.')}</p> : null}
      <ol className="grid gap-1">
        {dates.map(({ startsAt, when }) => (
          <li key={startsAt}>
            <HourCycleText {...when} />
          </li>
        ))}
      </ol>
      {goesOn ? <p>{t('More dates follow.')}</p> : null}
      <div className="mt-2 grid gap-1 empty:hidden">
        {gapDays.length > 0 ? <p>{describeGapDays(gapDays)}</p> : null}
        {newInvitation ? <p>{describeInviteDays(newInvitation.inviteDays)}.</p> : null}
        {describeEffectsOnEvents(plan).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {exceptions.map(({ id, title, day, ownSettingsText }) => (
          <p key={id}>
            {tRich('{title} on {day} keeps its own {settings}.', {
              title: <bdi>{title}</bdi>,
              day,
              settings: ownSettingsText,
            })}
          </p>
        ))}
      </div>
      {newStarts.length > 0 ? (
        <>
          <p className="mt-2">{t('When that is for your guests:')}</p>
          <ul className="grid gap-1">
            {newStarts.map(({ days, forGuests }) => (
              <li key={forGuests}>
                <strong className="font-semibold">{days}:</strong> {forGuests}
              </li>
            ))}
          </ul>
        </>
      ) : null}
      <div className="mt-3 empty:hidden">{children}</div>
    </PreviewBeforeSave>
  )
}

function describeGapDays(days: readonly string[]): string {
  return t('We’ll add {count, plural, one {one event} other {# events}}: {days}.', {
    count: days.length,
    days: joinWithAnd(days.map((day) => formatLocalMonthAndDay(new Date(day)))),
  })
}

function describeEffectsOnEvents({ changed, removed, kept, emails, confirmation }: SeriesPlan): string[] {
  const sent =
    emails > 0
      ? t('We’ll send {count, plural, one {one email} other {# emails}} about it.', { count: emails })
      : t('No one gets an email.')
  const changes = t('{count, plural, one {One event changes} other {# events change}}.', { count: changed })
  return [
    // If people were invited, the form's checkboxes decide how many emails go out, so no number is shown here.
    changed > 0 && (confirmation.invited ? changes : `${changes} ${sent}`),
    removed > 0 &&
      t('{count, plural, one {One event without RSVPs goes} other {# events without RSVPs go}} away.', {
        count: removed,
      }),
    kept > 0 &&
      t(
        '{count, plural, one {One event keeps its date and time} other {# events keep their dates and times}}, because of RSVPs, invitations, or your own edits. Cancel {count, plural, one {it if it} other {them if they}} shouldn’t happen, or use End series.',
        { count: kept },
      ),
  ].filter((sentence) => sentence !== false)
}
