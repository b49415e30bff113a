import type { Event } from '../db/generated/client.ts'
import { wantedRolesOf } from './roles/rules.ts'

/** An event with the field names of an edit, for programs. Blank fields are left out. */
export type WrittenEvent = ReturnType<typeof writtenEvent>

/** Converts an event to the field names of its form. `links` has one link per line. */
export function writtenEvent(event: Event) {
  const { id, slug, status, revision, title, summary, date, timeZone, mode } = event
  const links = event.links as { label: string; url: string }[]
  return {
    id,
    slug,
    status,
    revision,
    title,
    summary,
    date,
    startTime: event.startTime ?? undefined,
    endTime: event.endTime ?? undefined,
    timeZone,
    mode,
    place: event.place ?? undefined,
    joinUrl: event.joinUrl ?? undefined,
    joinDetails: event.joinDetails || undefined,
    capacity: event.capacity ?? undefined,
    separateSeats: event.separateSeats || undefined,
    onlineSeats: event.onlineSeats ?? undefined,
    plusOnes: event.plusOnes || undefined,
    rsvpHours: event.rsvpHours ?? undefined,
    approves: event.approves || undefined,
    questions: event.questions || undefined,
    ...wantedRolesOf(event),
    links: links.map(({ label, url }) => `${label} ${url}`).join('\n'),
    cancelReason: event.cancelReason ?? undefined,
  }
}
