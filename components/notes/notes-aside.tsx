import type { ReactNode } from 'react'
import { Facts } from '#components/ui/facts.tsx'
import { HourRing } from '#components/ui/hour-ring.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { Privacy } from '#lib/board/model/state'
import { people } from '#lib/events/seats/view'
import { placeLabel } from '#lib/events/view'
import type { NotesEvent, NotesExtras } from '#lib/notes/view'
import { paths } from '#lib/paths'
import { privacyFacts } from '../site/privacy-words.ts'

/** The event next to its notes, with links to it. */
export function NotesAside({
  event,
  extras,
  when,
  hour,
  privacy,
}: {
  event: NotesEvent
  extras: NotesExtras
  when: ReactNode
  hour: readonly { title: string; spentMs: number; continued: number }[] | null
  privacy: Privacy
}): ReactNode {
  const { recordingUrl, slidesUrl, came } = extras
  const links = [
    ...(recordingUrl ? [{ label: 'Watch the recording', url: recordingUrl }] : []),
    ...(slidesUrl ? [{ label: 'See the slides', url: slidesUrl }] : []),
    ...event.links.filter(({ url }) => url !== recordingUrl && url !== slidesUrl),
  ].map(({ label, url }) => (
    <li key={label + url}>
      <a href={url} rel="noopener nofollow" className="wrap-anywhere">
        {label}
      </a>
    </li>
  ))
  return (
    <aside aria-label="Event details" className="border-rim border-t-4 pt-5 lg:self-start">
      <Facts
        items={[
          { label: 'When', value: when },
          { label: 'Where', value: <span dir="auto">{placeLabel(event, true)}</span> },
          ...(came ? [{ label: 'Who', value: `${people(came)} came` }] : []),
          ...privacyFacts(privacy),
          {
            label: 'Event',
            value: (
              <TextLink href={paths.event(event.slug)}>
                <bdi>{event.title}</bdi>
              </TextLink>
            ),
          },
          ...(links.length > 0 ? [{ label: 'Links', value: <ul className="grid gap-1">{links}</ul> }] : []),
        ]}
      />
      {hour ? (
        <section aria-labelledby="hour" className="mt-8">
          <h2 id="hour" className="mb-4 text-lead">
            Where the hour went
          </h2>
          <HourRing
            parts={hour.map(({ title, spentMs, continued }) => ({ label: title, ms: spentMs, extensions: continued }))}
            wholeMs={Date.parse(event.endsAt) - Date.parse(event.startsAt)}
          />
        </section>
      ) : null}
    </aside>
  )
}
