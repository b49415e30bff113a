import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import { joinWithAnd } from '#lib/text/wording'
import { t } from '#lib/translation/t'

/** Names the stored domains that admit no one. The form leaves them out, so the next save removes them. */
export function IgnoredDomainsNotice({ domains }: { domains: readonly string[] }): ReactNode {
  if (domains.length === 0) return null

  const title = t('We took {domains} off your email domains.', { domains: joinWithAnd(domains) })
  return (
    <Notice tone="warning" title={title} className="mb-8 max-w-[46rem]">
      <p>
        {tRich('Anyone can get an address there. Look through <link>People</link>, and block any strangers.', {
          link: <TextLink href={paths.organizePeople()} />,
        })}
      </p>
    </Notice>
  )
}
