import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { LinkReport } from '#lib/resources/view-link-check'
import { formatCount } from '#lib/wording'

type Props = { checks: Pick<LinkReport, 'dead' | 'unknown'>; broken: { links: readonly unknown[]; hasMore: boolean } }

/** Links to the lists of dead and broken links, leaving out an empty list. */
export function LinkProblemsNotice({ checks: { dead, unknown }, broken: { links, hasMore } }: Props): ReactNode {
  if (dead + unknown + links.length === 0) return null
  return (
    <Notice silent className="mb-8">
      <p className="flex flex-wrap gap-x-6 gap-y-2">
        {dead + unknown > 0 ? (
          <TextLink href={paths.organizeDeadLinks()}>
            {dead > 0
              ? `Fix ${formatCount(dead, 'dead link')}`
              : `Review ${formatCount(unknown, 'link')} that we couldn’t check`}
          </TextLink>
        ) : null}
        {links.length > 0 ? (
          <TextLink href={paths.organizeBrokenLinks()}>
            {`Fix ${hasMore ? 'over ' : ''}${formatCount(links.length, 'broken [[link]]', 'broken [[links]]')}`}
          </TextLink>
        ) : null}
      </p>
    </Notice>
  )
}
