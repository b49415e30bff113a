import type { ReactNode } from 'react'
import { type PictureView, srcsetOf } from '#domains/site/pictures/rules'
import { t } from '#lib/translation/t'

/** An event's photos, kept small so that 24 don't push the notes away. Each links to its full size. */
export function NotesPhotos({ photos }: { photos: readonly PictureView[] }): ReactNode {
  if (photos.length === 0) return null

  return (
    <section aria-label={t('Photos')} className="notes-photos">
      {photos.map((photo, at) => (
        <a key={photo.url} href={photo.url}>
          {/* biome-ignore lint/performance/noImgElement: it is stored in the sizes that pages need */}
          <img
            src={photo.url}
            srcSet={srcsetOf(photo)}
            sizes={photos.length === 1 ? 'min(100vw, 44rem)' : '22rem'}
            alt={photo.alt || t('Photo {number} of the event', { number: at + 1 })}
            width={photo.width}
            height={photo.height}
            loading={at === 0 ? 'eager' : 'lazy'}
          />
        </a>
      ))}
    </section>
  )
}
