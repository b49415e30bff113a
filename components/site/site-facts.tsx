import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { Facts } from '#components/ui/facts.tsx'
import { zoneName } from '#lib/date-format'
import type { SiteView } from '#lib/site/view'
import { withAnd } from '#lib/wording'

function duration(seconds: number): string {
  if (seconds % 60 !== 0) return `${seconds} seconds`
  return seconds === 60 ? '1 minute' : `${seconds / 60} minutes`
}

/** The community at a glance: how often it meets, its time zone, code of conduct and topics. */
export function SiteFacts({ site }: { site: SiteView }): ReactNode {
  const { votesEach, ladder } = site.board
  const [first = 300, ...more] = ladder
  return (
    <Card as="aside" aria-label="At a glance" className="self-start">
      <Facts
        items={[
          ...(site.frequency
            ? [{ label: 'Meets', value: <span className="inline-block first-letter:uppercase">{site.frequency}</span> }]
            : []),
          { label: 'Time zone', value: zoneName(site.timeZone) },
          { label: 'Votes', value: `${votesEach} per person` },
          {
            label: 'Time per topic',
            value:
              more.length > 0
                ? `${duration(first)}, then extensions of ${withAnd(more.map(duration))}`
                : duration(first),
          },
        ]}
      />
      {site.topics.length > 0 ? (
        <>
          <h2 className="mt-8 text-lead">Popular topics</h2>
          <ul className="mt-3 grid gap-1.5 text-muted">
            {site.topics.map((topic) => (
              <li key={topic} dir="auto" className="wrap-anywhere">
                {topic}
              </li>
            ))}
          </ul>
        </>
      ) : null}
    </Card>
  )
}
