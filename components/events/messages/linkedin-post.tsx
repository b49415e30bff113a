import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { FocusedSummary } from '#components/ui/focused-summary.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Text to copy into a LinkedIn post, and a picture in LinkedIn's size: by default, the event's preview picture. */
export function LinkedInPost({
  text,
  slug,
  membersOnly = false,
  open = false,
  title = t('Post it on LinkedIn'),
  picture = `${paths.eventPicture(slug)}?for=linkedin`,
  alt = t('The event’s title, date and time'),
}: {
  text: string
  slug: string
  /** Such a site has no preview pictures, and the post's readers couldn't follow its link. */
  membersOnly?: boolean
  open?: boolean
  title?: string
  picture?: string
  alt?: string
}): ReactNode {
  if (membersOnly) return null

  return (
    <details className="fold mt-10" open={open}>
      <FocusedSummary id="linkedin" isAskedFor={open}>
        {title}
      </FocusedSummary>
      <div className="mt-3 grid max-w-[46rem] gap-6">
        <p className="text-muted">{t('Copy the text into a new post, then add the picture.')}</p>
        <CopyableTextBox label={t('Text of the post')} text={text} />
        {/* biome-ignore lint/performance/noImgElement: rendered by the site at this size */}
        <img src={picture} loading="lazy" width={1200} height={627} alt={alt} className="h-auto w-full rounded-lg" />
        <div>
          <ButtonLink href={picture} plain variant="secondary" size="small">
            {t('Open the picture')}
          </ButtonLink>
        </div>
      </div>
    </details>
  )
}
