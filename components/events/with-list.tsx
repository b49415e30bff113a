import type { ReactNode } from 'react'
import { Avatar } from '#components/ui/avatar.tsx'
import type { WithRow } from '#domains/events/rules-with'
import { t } from '#lib/translation/t'

/** An event's speakers, co-hosts and sponsors. Pictures are not cropped, since some are logos. */
export function WithList({ rows }: { rows: readonly WithRow[] }): ReactNode {
  if (rows.length === 0) return null
  return (
    <div className="grid gap-2">
      <h2 className="eyebrow">{t('With')}</h2>
      <ul className="grid gap-x-6 gap-y-3 sm:grid-cols-[repeat(auto-fit,minmax(15rem,1fr))]">
        {rows.map(({ name, line, url, picture }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two rows can have the same name
          <li key={at} className="flex items-center gap-3">
            <span className="flex size-14 flex-none items-center justify-center">
              {picture ? (
                // biome-ignore lint/performance/noImgElement: it is stored in the sizes that pages need
                <img
                  src={`${picture}?size=small`}
                  alt=""
                  loading="lazy"
                  className="max-h-14 max-w-14 rounded-[0.5rem]"
                />
              ) : (
                <Avatar name={name} size="large" />
              )}
            </span>
            <div className="min-w-0 wrap-anywhere">
              <bdi className="font-semibold">
                {url ? (
                  <a href={url} rel="noopener noreferrer nofollow" className="text-link">
                    {name}
                  </a>
                ) : (
                  name
                )}
              </bdi>
              {line ? (
                <p className="text-fine text-muted">
                  <bdi>{line}</bdi>
                </p>
              ) : null}
            </div>
          </li>
        ))}
      </ul>
    </div>
  )
}
