import type { ReactNode } from 'react'
import { CopyBox } from '#components/desk/copy-box.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import type { DeskEvent } from '#lib/events/queries'
import { isolate } from '#lib/mail/layout'
import { paths } from '#lib/paths'
import { expectedOf, expectedWords } from '../guests/expected.ts'

/** The top of a published event's overview: the next step, its link, and who is coming. */
export function EventLead({
  event,
  url,
  names,
  unconfirmed,
  children,
}: {
  event: DeskEvent
  url: string
  names: readonly string[]
  unconfirmed: number
  children: ReactNode
}): ReactNode {
  const expected = expectedOf(event.parties)
  const more = expected.going - names.length
  const card = 'grid min-w-0 content-start gap-2'
  return (
    <div className="mb-10 grid gap-4 lg:grid-cols-3">
      <Card as="section" className={card}>
        <h2 className="fact text-muted">Next step</h2>
        {children}
      </Card>
      <Card as="section" className={card}>
        <h2 className="fact text-muted">Share</h2>
        <CopyBox label="Link to the event" text={url} button="Copy link" short />
      </Card>
      <Card as="section" className={card}>
        <h2 className="fact text-muted">Who’s coming</h2>
        <p className="font-semibold">{expectedWords(expected) ?? 'No one yet'}</p>
        {names.length > 0 ? (
          <p className="wrap-anywhere text-muted">
            {names.map(isolate).join(', ')}
            {more > 0 ? `, and ${more} more` : null}
          </p>
        ) : null}
        {unconfirmed > 0 ? <p className="text-fine text-muted">{unconfirmed} not confirmed yet</p> : null}
      </Card>
    </div>
  )
}

/** What to do once subscribers are invited. */
export function NextStep({ event, edits, now }: { event: DeskEvent; edits: boolean; now: Date }): ReactNode {
  const { toApprove } = expectedOf(event.parties)
  const isSoon = +event.startsAt - +now < 2 * 3_600_000
  const [text, button, href] =
    edits && toApprove > 0
      ? ['People are waiting for your approval.', 'Review RSVPs', paths.organizeGuests(event.id)]
      : isSoon
        ? ['It’s time to run the event.', 'Open the board', paths.board(event.slug)]
        : ['See what people want to talk about.', 'See the topics', paths.board(event.slug)]
  return (
    <div className="grid justify-items-start gap-3">
      <p>{text}</p>
      <ButtonLink href={href}>{button}</ButtonLink>
    </div>
  )
}
