import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Facts } from '#components/ui/facts.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { DeskEvent } from '#lib/events/queries'
import { people } from '#lib/events/seats/view'
import { modeLabel } from '#lib/events/view'
import { paths } from '#lib/paths'
import { expectedOf, expectedWords, seatedPeople } from '../guests/expected.ts'

/** The main facts of an event, with links to its pages. */
export function EventSummary({
  event,
  past,
  edits,
  ratings,
}: {
  event: DeskEvent
  past: boolean
  edits: boolean
  /** How participants rated the event; null if nobody did. */
  ratings: string | null
}): ReactNode {
  const { id, slug, place, joinUrl, joinDetails, moderators, parties, came, seriesId } = event
  const mode = event.mode as Parameters<typeof modeLabel>[0]
  const online = mode !== 'in-person' && !past
  const expected = expectedOf(parties)
  // The number next to “Guests” counts them too.
  const along = seatedPeople(parties) - expected.going
  const ways = [
    { label: 'Event page', href: paths.event(slug) },
    { label: 'Board', href: paths.board(slug) },
    { label: 'Notes', href: paths.organizeNotes(id) },
    ...(edits ? [{ label: 'Copy event', href: paths.organizeEventCopy(id) }] : []),
    ...(edits && !seriesId ? [{ label: 'Repeat event', href: paths.organizeNewSeries(id) }] : []),
  ]
  return (
    <>
      <Facts
        items={[
          { label: 'RSVPs', value: past ? expected.going : (expectedWords(expected) ?? 'No one yet') },
          ...(along > 0 && !past ? [{ label: 'They bring', value: people(along) }] : []),
          ...(came === null ? [] : [{ label: 'Came', value: people(came) }]),
          {
            label: 'Moderators',
            value: <span dir="auto">{moderators.map(({ name }) => name).join(', ') || 'No one yet'}</span>,
          },
          {
            label: 'Where',
            value: (
              <span dir="auto" className="block first-letter:uppercase">
                {[place, modeLabel(mode)].filter(Boolean).join(', ')}
              </span>
            ),
          },
          ...(edits && online
            ? [{ label: 'Link to join', value: <span className="wrap-anywhere">{joinUrl ?? 'Not set yet'}</span> }]
            : []),
          ...(edits && online && joinDetails
            ? [
                {
                  label: 'How to join',
                  value: <span className="whitespace-pre-line wrap-anywhere">{joinDetails}</span>,
                },
              ]
            : []),
          ...(edits && seriesId
            ? [
                {
                  label: 'Series',
                  value: <TextLink href={paths.organizeSeries(seriesId)}>All dates of this series</TextLink>,
                },
              ]
            : []),
          ...(ratings ? [{ label: 'Worth the hour?', value: ratings }] : []),
        ]}
      />
      <p className="mt-8 flex flex-wrap gap-3">
        {ways.map(({ label, href }) => (
          <ButtonLink key={label} href={href} variant="secondary" size="small">
            {label}
          </ButtonLink>
        ))}
      </p>
    </>
  )
}
