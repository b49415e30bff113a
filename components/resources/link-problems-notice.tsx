import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { LinkReport } from '#domains/resources/link-check/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { checks: Pick<LinkReport, 'dead' | 'unknown'>; broken: { links: readonly unknown[]; hasMore: boolean } }

/** Links to the lists of dead and broken links, leaving out an empty list. */
export function LinkProblemsNotice({ checks: { dead, unknown }, broken: { links, hasMore } }: Props): ReactNode {
  if (dead + unknown + links.length === 0) return null
  return (
    <Notice silent className="mb-8">
      <p className="flex flex-wrap gap-3">
        {dead + unknown > 0 ? (
          <ButtonLink href={paths.organizeDeadLinks()} variant="secondary" size="small">
            {dead > 0
              ? t('{count, plural, one {Fix # dead link} other {Fix # dead links}}', { count: dead })
              : t(
                  '{count, plural, one {Review # link that we couldn’t check} other {Review # links that we couldn’t check}}',
                  { count: unknown },
                )}
          </ButtonLink>
        ) : null}
        {links.length > 0 ? (
          <ButtonLink href={paths.organizeBrokenLinks()} variant="secondary" size="small">
            {hasMore
              ? t('Fix over {count, plural, one {# broken [[link]]} other {# broken [[links]]}}', {
                  count: links.length,
                })
              : t('Fix {count, plural, one {# broken [[link]]} other {# broken [[links]]}}', { count: links.length })}
          </ButtonLink>
        ) : null}
      </p>
    </Notice>
  )
}
