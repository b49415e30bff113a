import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { changesDirectionsOrDoorCode } from '#domains/events/changes/cover-venue'
import type { CoverAndVenue } from '#domains/events/changes/schema-cover-venue'
import { getEventsWithGuestsAt } from '#domains/events/venue/queries-guests-at-place'
import { currentActor } from '#lib/http/current-request'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { formatUpcomingDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

/**
 * What to append to the query of the page after a save, so that it shows `DirectionsNotice`.
 * @param wasEmailed - the save also emailed a change to the guests of this event or series, and that email has the directions
 */
export function directionsQueryOf(extras: CoverAndVenue, wasEmailed = false): string {
  if (!changesDirectionsOrDoorCode(extras)) return ''

  return wasEmailed ? '&directions=emailed' : '&directions=new'
}

type Props = { directions: string | string[] | undefined; place: string | null; savedId: string }

/**
 * Says that guests weren't emailed. Directions belong to the place, so that can concern other events than `savedId`, which
 * is the id of the event or series that was saved.
 */
export async function DirectionsNotice({ directions, place, savedId }: Props): Promise<ReactNode> {
  if (!directions || !place) return null

  const atPlace = await getEventsWithGuestsAt(await currentActor(), place, savedId)
  const events =
    directions === 'emailed' ? atPlace.filter(({ id, seriesId }) => ![id, seriesId].includes(savedId)) : atPlace
  if (events.length === 0) return null

  return (
    <Notice tone="warning" title={t('Guests weren’t emailed the new directions or door code.')} className="mb-8">
      <p>{t('They only find them on the site, and in reminders that are still to come.')}</p>
      <ul className="grid gap-1">
        {events.map(({ id, title, startsAt, timeZone }) => (
          <li key={id} className="wrap-anywhere">
            <bdi>{title}</bdi> · {formatUpcomingDay(startsAt, timeZone)} ·{' '}
            <ButtonLink href={paths.organizeMessage(id, newId())} variant="secondary" size="small">
              {t('Write a message')}
            </ButtonLink>
          </li>
        ))}
      </ul>
    </Notice>
  )
}
