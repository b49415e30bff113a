import { MapPin, Video } from 'lucide'
import type { ReactNode } from 'react'
import { IconTile } from '#components/ui/date-and-icon-tiles.tsx'
import { UserText } from '#components/ui/user-text.tsx'
import type { EventMode } from '#domains/events/schema'
import { type EventAccess, mapUrl } from '#domains/events/venue/api'
import type { PictureView } from '#domains/site/pictures/rules'
import { t } from '#lib/translation/t'
import { JoinCallLink } from './join-call.tsx'
import { placeParts } from './place-name.ts'
import { UploadedPicture } from './uploaded-picture.tsx'

type Props = { event: { mode: EventMode; place: string | null }; past?: boolean; hint?: string; map: boolean }

/** An event's location beside an icon. `hint` follows the place of an upcoming event. `map` adds a map link. */
export function LocationRow({ event: { mode, place }, past = false, hint = '', map }: Props): ReactNode {
  const [name, address] = placeParts({ mode, place }, past)
  const rest = [address, !past && hint].filter(Boolean).join('. ')
  const url = place && map ? mapUrl(place) : null
  return (
    <div className="tile-row">
      <IconTile of={mode === 'online' ? Video : MapPin} />
      <p>
        <strong>
          <bdi>{name}</bdi>
        </strong>
        <span className="sr-only">{rest && (address ? ', ' : '. ')}</span>
        <span>
          <bdi className="me-1 empty:hidden">{rest}</bdi>{' '}
          {url ? (
            <a href={url} rel="noopener nofollow">
              {t('Open the map')}
            </a>
          ) : null}
        </span>
      </p>
    </div>
  )
}

export function Directions({ text, photo }: { text: string; photo: PictureView | null }): ReactNode {
  return (
    <div className="grid gap-4">
      {text ? <UserText text={text} /> : null}
      {photo ? <UploadedPicture picture={photo} tallest={14} lazy /> : null}
    </div>
  )
}

/** Rows for the `Facts` list that only guests with a seat see: how to join online, and the door code. */
export function guestAccessRowsOf(access: EventAccess | null, slug: string): { label: string; value: ReactNode }[] {
  if (!access) return []
  const { joinUrl, joinDetails, doorCode } = access
  return [
    ...(joinUrl
      ? [
          {
            label: t('Link'),
            // A relative URL is a guest's personal link. It leads to a page with its own Join button, not to the call.
            value: joinUrl.startsWith('/') ? (
              <a href={joinUrl} rel="nofollow" className="text-link">
                {t('Join online')}
              </a>
            ) : (
              <JoinCallLink url={joinUrl} slug={slug} />
            ),
          },
        ]
      : []),
    ...(joinDetails ? [{ label: t('How to join'), value: <UserText text={joinDetails} /> }] : []),
    ...(doorCode ? [{ label: t('Door code'), value: <strong className="wrap-anywhere">{doorCode}</strong> }] : []),
  ]
}
