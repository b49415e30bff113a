'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { DiscussedTopicsChart } from '#components/board/stage/discussed-topics-chart.tsx'
import { useCurrentMinute } from '#components/board/stage/use-countdown.ts'
import { isClosingRoundOpen, takeawaysOf } from '#lib/board/view/takeaways'
import type { BoardView } from '#lib/board/view/view'
import { AutoFitPages } from './auto-fit-pages.tsx'
import { HowToJoin } from './how-to-join.tsx'
import { PrivateNotesHint, useBoardViewWithNotes } from './takeaways.tsx'

/** One topic's takeaways, or one closing-round takeaway, which has no title or table. */
type TakeawayCard = { id: string; title?: string; table?: number | undefined; lines: { id: string; text: string }[] }

/** The takeaway cards in display order: topics with a table (by table number), the closing round, then other topics. */
function takeawayCardsOf(view: BoardView): TakeawayCard[] {
  const { closing, topics } = takeawaysOf(view)
  const tableOf = new Map(view.topics.map(({ id, table }) => [id, table]))
  const cards: TakeawayCard[] = [
    ...closing.map((line) => ({ id: line.id, lines: [line] })),
    ...topics.map(({ topicId: id, title, lines }) => ({ id, title, lines, table: tableOf.get(id) })),
  ]
  const place = ({ table }: TakeawayCard) => table ?? Number.MAX_SAFE_INTEGER
  return cards.toSorted((a, b) => place(a) - place(b))
}

type Props = { event: { startsAt: string; endsAt: string; next?: { when: string } | null }; address: string }

/** The wall of a closed board: the takeaways (or the topics if there are none), the next date and a QR code. */
export function ClosedBoardWall({ event, address }: Props): ReactNode {
  const notes = useBoardViewWithNotes()
  const cards = notes ? takeawayCardsOf(notes) : []
  const now = useCurrentMinute()
  const wasHeld = useBoard(
    ({ view }) => now >= Date.parse(event.startsAt) || view.topics.some(({ status }) => status === 'discussed'),
  )
  const asks = useBoard(({ view }) => wasHeld && isClosingRoundOpen(view, now))
  const heading = (
    <div>
      <h2 className="heading-tight wall-title">{wasHeld ? 'Thank you for coming.' : 'This board is closed.'}</h2>
      {asks ? <p className="wall-request">Add your takeaway on your phone.</p> : null}
    </div>
  )
  return (
    <div className="wall-body wall-closed">
      <AutoFitPages heading={heading} className="wall-notes">
        {cards.length > 0 ? (
          <ul aria-label="Takeaways">
            {cards.map(({ id, title, table, lines }) => (
              <li key={id} className="wall-takeaway">
                {title ? (
                  <h3>
                    {table ? <strong className="wall-table">Table {table}</strong> : null} <bdi>{title}</bdi>
                  </h3>
                ) : null}
                {lines.map((line) => (
                  <p key={line.id} dir="auto">
                    {line.text}
                  </p>
                ))}
              </li>
            ))}
          </ul>
        ) : notes ? (
          <DiscussedTopicsChart event={event} />
        ) : null}
      </AutoFitPages>
      <div className="wall-side">
        {event.next ? (
          <section className="wall-next">
            <h2>We meet again on</h2>
            <p className="heading">{event.next.when}</p>
          </section>
        ) : null}
        {notes?.notesWithheld ? <PrivateNotesHint /> : null}
        <HowToJoin address={address} />
      </div>
    </div>
  )
}
