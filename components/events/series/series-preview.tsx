import type { ReactNode } from 'react'
import { PreviewBeforeSave } from '#components/events/edit/confirm-event-change.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatDay, formatEventTime } from '#lib/date-format'
import { previewFingerprintOf } from '#lib/events/series/rules-preview-fingerprint'
import type { SeriesPlan } from '#lib/events/series/view'
import { t } from '#lib/translation/t'
import { joinWithAnd } from '#lib/wording'

type Props = {
  plan: SeriesPlan
  /** Whether this preview replaces an earlier one that is out of date. */
  again: boolean
  children?: ReactNode
}

export function SeriesPreview({ plan, again, children }: Props): ReactNode {
  const { timeZone, dates, goesOn, newStarts, exceptions } = plan
  return (
    <PreviewBeforeSave
      title={again ? t('This has changed. Check it, then save.') : t('Not saved yet. Check the dates first.')}
      seen={previewFingerprintOf(plan)}
    >
      {dates.length === 0 ? <p>{t('There are no more dates.')}</p> : null}
      <ol className="grid gap-1">
        {dates.map(({ startsAt, endsAt }) => {
          const times = { startsAt: new Date(startsAt), endsAt: new Date(endsAt), timeZone, hasTime: true }
          return (
            <li key={startsAt}>
              <TimeText write={(hourCycle) => formatEventTime(times, hourCycle, true)} />
            </li>
          )
        })}
      </ol>
      {goesOn ? <p>{t('More dates follow.')}</p> : null}
      <div className="mt-2 grid gap-1 empty:hidden">
        {describeEffectsOnEvents(plan).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {exceptions.map(({ id, title, startsAt, timeZone: zone, ownSettingsText }) => (
          <p key={id}>
            <bdi>{title}</bdi> on {formatDay(new Date(startsAt), zone)} keeps its own {ownSettingsText}.
          </p>
        ))}
      </div>
      {newStarts.length > 0 ? (
        <>
          <p className="mt-2">{t('When that is for your guests:')}</p>
          <ul className="grid gap-1">
            {newStarts.map(({ startsAt, forGuests }) => (
              <li key={forGuests}>
                <strong className="font-semibold">
                  {joinWithAnd(startsAt.map((at) => formatDay(new Date(at), timeZone)))}:
                </strong>{' '}
                {forGuests}
              </li>
            ))}
          </ul>
        </>
      ) : null}
      <div className="mt-3 empty:hidden">{children}</div>
    </PreviewBeforeSave>
  )
}

const countPhrase = (count: number, one: string, more: string) => (count === 1 ? one : `${count} ${more}`)

function describeEffectsOnEvents({ changed, removed, kept, emails, confirmation }: SeriesPlan): string[] {
  const sent =
    emails > 0 ? ` We’ll send ${countPhrase(emails, 'one email', 'emails')} about it.` : ' No one gets an email.'
  return [
    // If people were invited, the form's checkboxes decide how many emails go out, so no number is shown here.
    changed > 0 && `${countPhrase(changed, 'One event changes', 'events change')}.${confirmation.invited ? '' : sent}`,
    removed > 0 && `${countPhrase(removed, 'One event without RSVPs goes', 'events without RSVPs go')} away.`,
    kept > 0 &&
      `${countPhrase(kept, 'One event keeps its date and time', 'events keep their dates and times')}, because of RSVPs, invitations, or your own edits. Cancel ${kept === 1 ? 'it if it' : 'them if they'} shouldn’t happen, or use End series.`,
  ].filter((sentence) => sentence !== false)
}
