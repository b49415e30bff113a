import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { cx } from '#components/ui/cx.ts'
import type { EventWithCover } from '#lib/events/pictures/view'
import { type PictureView, srcsetOf } from '#lib/site/pictures/rules'
import { t } from '#lib/translation/t'

/** An event's photos, the first one large, each linked to its full size. Shows the event's cover if it has none. */
export function NotesPhotos({ photos, event }: { photos: readonly PictureView[]; event: EventWithCover }): ReactNode {
  // A generated cover is 19:10. A flatter box would cut its number.
  if (photos.length === 0)
    return (
      <EventCover
        event={event}
        shape="card"
        className={event.cover ? 'max-h-72' : 'max-h-72 max-lg:aspect-[19/10] max-lg:max-w-lg'}
      />
    )
  const [first, ...others] = photos.map((photo, at) => (
    <a key={photo.url} href={photo.url} className="block rounded-field">
      {/* biome-ignore lint/performance/noImgElement: it is stored in the sizes that pages need */}
      <img
        src={photo.url}
        srcSet={srcsetOf(photo)}
        sizes={at === 0 ? '(min-width: 64rem) 20rem, 100vw' : '7rem'}
        alt={photo.alt || t('Photo {number} of the event', { number: at + 1 })}
        width={photo.width}
        height={photo.height}
        loading={at === 0 ? 'eager' : 'lazy'}
        className={cx(
          'aspect-4/3 w-full bg-soft object-cover',
          at === 0 ? 'max-h-96 rounded-[1rem] max-lg:aspect-video' : 'rounded-field',
        )}
      />
    </a>
  ))
  return (
    <section aria-label={t('Photos')}>
      {first}
      {others.length > 0 ? (
        <div className="-mx-1.5 mt-0.5 -mb-1.5 grid auto-cols-[6rem] grid-flow-col gap-2 overflow-x-auto p-1.5 lg:grid-flow-row lg:grid-cols-3 print:grid-flow-row print:grid-cols-3">
          {others}
        </div>
      ) : null}
    </section>
  )
}
