'use client'

import type { ReactNode } from 'react'
import type { BoardEvent } from '#components/board/board-header.tsx'
import { RateHour } from '#components/board/closing/rate-hour.tsx'
import { WhatStayed } from '#components/board/closing/what-stayed.tsx'
import { useBoard, useBoardLive } from '#components/board/live/context.tsx'
import { LinkedText } from '#components/board/parts/linked-text.tsx'
import { DiscussedRing } from '#components/board/stage/discussed-ring.tsx'
import { Assigned } from '#components/board/topics/line-assign.tsx'
import { TopicList } from '#components/board/topics/list.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { Facts } from '#components/ui/facts.tsx'
import { hourMinutes } from '#components/ui/hour-ring.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { LineKind } from '#lib/board/model/state'
import { paths } from '#lib/paths'
import { counted } from '#lib/wording'
import { sameItems } from '../live/index.ts'

/** The closed board: rating, outcomes, the next date, and topics to carry over. `children` offer the notes by email. */
export function ClosedSummary({ event, children }: { event: BoardEvent; children?: ReactNode }): ReactNode {
  const discussed = useBoard((state) => state.view.topics.filter(({ status }) => status === 'discussed'), sameItems)
  const people = useBoard((state) => state.view.counts.people)
  const open = useBoard((state) => state.view.topics.some(({ status }) => status === 'open'))
  const parked = useBoard((state) => state.view.topics.some(({ status }) => status === 'parked'))
  const { next } = event
  const minutes = hourMinutes(discussed.map(({ spentMs: ms }) => ({ ms }))).reduce((sum, each) => sum + each, 0)
  return (
    <div className="board-body board-closed">
      <RateHour />
      <Card size="roomy" className="closed-card">
        <div>
          <h2 className="heading-tight text-display">This board is closed.</h2>
          <Facts
            className="mt-5"
            items={[
              { label: 'Discussed', value: counted(discussed.length, 'topic') },
              { label: 'Time spent', value: counted(minutes, 'minute') },
              { label: 'People', value: people },
              ...(next
                ? [{ label: 'Next event', value: <TextLink href={paths.event(next.slug)}>{next.when}</TextLink> }]
                : []),
            ]}
          />
          <WayToNotes event={event} />
          {children ? <div className="mt-4 max-lg:mb-8">{children}</div> : null}
        </div>
        <div>
          <DiscussedRing event={event} />
          <Outcomes kind="decision" title="Decisions" />
          <Outcomes kind="action" title="Actions" />
        </div>
      </Card>
      <WhatStayed />
      <TopicList status="discussed" title="Discussed" grid empty="We didn’t discuss any topics." />
      {open ? <TopicList status="open" title="Not reached" grid /> : null}
      {parked ? <TopicList status="parked" title="Parked" grid /> : null}
    </div>
  )
}

function WayToNotes({ event }: { event: BoardEvent }): ReactNode {
  const { practice } = useBoardLive()
  const writes = useBoard(({ viewer }) => viewer.writesNotes === true)
  const publishes = useBoard(({ viewer }) => viewer.organizer === true)
  if (practice)
    return <p className="mt-5 text-muted">On a real board, we’d draft the notes now. Practice boards aren’t saved.</p>
  return (
    <div className="mt-5 flex flex-wrap items-center gap-3">
      {event.hasNotes ? (
        <ButtonLink href={paths.notes(event.slug)}>Read notes</ButtonLink>
      ) : (
        <p className="text-muted">
          {writes
            ? `We made a draft of the notes from this board. Review it, then ${publishes ? 'publish it' : 'an organizer publishes it'}.`
            : 'Notes will be up once an organizer has reviewed them.'}
        </p>
      )}
      {writes ? (
        <ButtonLink href={paths.organizeNotes(event.id)} variant={event.hasNotes ? 'secondary' : 'primary'}>
          Edit notes
        </ButtonLink>
      ) : null}
    </div>
  )
}

function Outcomes({ kind, title }: { kind: LineKind; title: string }): ReactNode {
  const lines = useBoard((state) => state.view.lines.filter((line) => line.kind === kind && !line.hidden), sameItems)
  if (lines.length === 0) return null
  return (
    <section className="mt-6 lg:first:mt-2">
      <h3 className="text-lead">{title}</h3>
      <ul className="mt-2 grid list-disc gap-1 ps-5">
        {lines.map((line) => (
          <li key={line.id} dir="auto" className="wrap-anywhere">
            <LinkedText text={line.text} />
            {kind === 'action' ? <Assigned line={line} /> : null}
          </li>
        ))}
      </ul>
    </section>
  )
}
