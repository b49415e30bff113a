import type { ReactNode } from 'react'
import { DeskTime } from '#components/desk/desk-time.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { seatsTaken } from '#lib/events/seats/view'
import type { ToDo } from '#lib/events/to-do'
import type { EventView } from '#lib/events/view'
import { paths } from '#lib/paths'
import { counted } from '#lib/wording'

const links: Record<ToDo['kind'], (count: number, eventId: string) => [words: string, href: string]> = {
  approve: (count, id) => [`Approve ${counted(count, 'RSVP')}`, paths.organizeGuests(id)],
  publish: (_, id) => ['Finish the draft', paths.organizeEvent(id)],
  announce: (_, id) => ['Invite subscribers', paths.organizeAnnounce(id)],
  notes: (_, id) => ['Publish the notes', paths.organizeNotes(id)],
  'send-notes': (count, id) => [`Email the notes to ${count} who asked`, paths.organizeNotes(id)],
  offers: (count) => [`Answer ${counted(count, 'offer')}`, paths.organizeOffers()],
  reports: (count) => [`Handle ${counted(count, 'report')}`, paths.organizeReports()],
  'failed-mails': (count) => [`Check ${counted(count, 'failed email')}`, paths.organizeMail()],
}

/** The top of Organize: the next event, and what waits for an organizer. */
export function UpNext({ event, toDos }: { event: EventView | null; toDos: readonly ToDo[] }): ReactNode {
  if (!event && toDos.length === 0) return null
  return (
    <div className="mb-10 grid items-start gap-4 md:grid-cols-2">
      {event ? (
        <Card as="section" className="grid min-w-0 justify-items-start gap-2">
          <h2 className="fact text-muted">Next event</h2>
          <TextLink href={paths.organizeEvent(event.id)} className="text-lead font-semibold wrap-anywhere">
            <bdi>{event.title}</bdi>
          </TextLink>
          <p>
            <DeskTime at={new Date(event.startsAt)} zone={event.timeZone} hours={event.hasTime} />
          </p>
          <p className="text-muted">{seatsTaken(event)}</p>
        </Card>
      ) : null}
      <Card as="section" className="grid min-w-0 gap-2">
        <h2 className="fact text-muted">To do</h2>
        {toDos.length === 0 ? (
          <p>You’re all caught up.</p>
        ) : (
          <ul className="grid gap-2">
            {toDos.map(({ kind, eventId, title, count }) => {
              const [words, href] = links[kind](count, eventId ?? '')
              return (
                <li key={href} className="wrap-anywhere">
                  <TextLink href={href} className="inline-block py-0.5">
                    {words}
                    {title ? (
                      <>
                        : <bdi>{title}</bdi>
                      </>
                    ) : null}
                  </TextLink>
                </li>
              )
            })}
          </ul>
        )}
      </Card>
    </div>
  )
}
