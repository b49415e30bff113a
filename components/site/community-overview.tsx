import { CalendarDays, CircleDot, Coffee } from 'lucide'
import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { IconTile } from '#components/ui/date-and-icon-tiles.tsx'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { SiteView } from '#domains/site/view'
import { paths } from '#lib/paths'
import { joinWithAnd } from '#lib/text/wording'
import { zoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'
import { formatTimebox } from './format-timebox.ts'
import { HostedBy } from './hosted-by.tsx'

export function CommunityOverview({ site }: { site: SiteView }): ReactNode {
  const { votesEach, ladder } = site.board
  const [first = 300, ...more] = ladder
  const facts = [
    { icon: CalendarDays, name: site.frequency || t('Time zone'), text: zoneName(site.timeZone) },
    {
      icon: CircleDot,
      name: t('{count, plural, one {# vote} other {# votes}}', { count: votesEach }),
      text: t('per person'),
    },
    {
      icon: Coffee,
      name: t('{duration} per topic', { duration: formatTimebox(first) }),
      text:
        more.length > 0 ? t('then extensions of {durations}', { durations: joinWithAnd(more.map(formatTimebox)) }) : '',
    },
  ]
  return (
    <aside aria-label={t('At a glance')} className="grid gap-8 self-start">
      <Card className="grid gap-4">
        {facts.map(({ icon, name, text }) => (
          <div key={name} className="tile-row">
            <IconTile of={icon} />
            <p>
              <strong dir="auto" className="first-letter:uppercase">
                {name}
              </strong>{' '}
              {text}
            </p>
          </div>
        ))}
        {site.hosts ? <HostedBy site={site} showsAvatars /> : null}
      </Card>
      {site.topics.length > 0 ? (
        <div>
          <h2 className="mb-4 text-lead">{t('Popular topics')}</h2>
          <ul className="grid grid-cols-2 gap-3">
            {site.topics.map((topic, index) => (
              <StickyNote
                key={topic}
                as="li"
                seed={colorSeedOf({ position: index + 1 })}
                dir="auto"
                className="p-3 text-fine font-semibold leading-tight wrap-anywhere"
              >
                <TextLink href={paths.search(topic)} className="card-link static hover:underline">
                  {topic}
                </TextLink>
              </StickyNote>
            ))}
          </ul>
        </div>
      ) : null}
    </aside>
  )
}
