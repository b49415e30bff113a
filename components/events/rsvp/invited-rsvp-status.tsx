import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import type { InvitationView } from '#lib/events/announcements/view'
import { paths } from '#lib/paths'

const statusTexts = {
  going: { title: 'Your seat is saved.', text: 'Check your email for the details, and a link to change or cancel.' },
  waitlisted: { title: 'You’re on the waitlist.', text: 'If a seat opens up for you, we’ll email you.' },
  'to-approve': { title: 'We got your RSVP.', text: 'An organizer still has to approve it. We’ll email you.' },
  ended: {
    title: 'This RSVP is canceled.',
    text: 'An invitation can’t change that. Open the link to your RSVP instead.',
  },
}

/** The status of an RSVP, for a guest who is identified only by their invitation link. */
export function InvitedRsvpStatus({ state }: { state: NonNullable<InvitationView['state']> }): ReactNode {
  return (
    <Notice tone={state === 'going' ? 'success' : 'info'} title={statusTexts[state].title}>
      {statusTexts[state].text}
    </Notice>
  )
}

/** A button that makes this browser forget the saved RSVP, and leads to the RSVP form. Works without JavaScript. */
export function NotYouButton({ slug }: { slug: string }): ReactNode {
  return (
    <form method="post" action={paths.api.forgetSeat(slug)} className="inline">
      <button type="submit" className="cursor-pointer whitespace-nowrap underline underline-offset-4">
        Not you?
      </button>
    </form>
  )
}
