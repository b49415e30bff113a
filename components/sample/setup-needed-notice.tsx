import type { ReactNode } from 'react'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { SiteStage } from '#domains/site/view'
import { paths } from '#lib/paths'

export function SetupNeededNotice({ stage }: { stage: SiteStage }): ReactNode {
  if (stage !== 'empty') return null
  return (
    <p className="mb-6 rounded-field bg-rim-soft px-3 py-2.5 text-center max-sm:text-fine">
      {tRich('This site is new. Are you its organizer? <link>Set it up</link>', {
        link: <TextLink href={paths.welcome()} />,
      })}
    </p>
  )
}
