import type { ReactNode } from 'react'
import { ForgetBrowserForm } from '#components/ui/forget-browser-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { InvitationView } from '#domains/events/invitations/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { PartySeats } from './party-seats.tsx'

const statusTexts = perLanguage(() => ({
  going: {
    title: t('Your seat is saved.'),
    text: t('Check your email for the details, and a link to change or cancel.'),
  },
  waitlisted: { title: t('You’re on the waitlist.'), text: t('If a seat opens up for you, we’ll email you.') },
  'to-approve': { title: t('We got your RSVP.'), text: t('An organizer still has to approve it. We’ll email you.') },
  ended: {
    title: t('This RSVP is canceled.'),
    text: t('An invitation can’t change that. Open the link to your RSVP instead.'),
  },
}))

type StatusProps = { state: NonNullable<InvitationView['state']>; plusOnes?: number }

/** The status of an RSVP, for a guest who is identified only by their invitation or a cookie. */
export function InvitedRsvpStatus({ state, plusOnes = 0 }: StatusProps): ReactNode {
  return (
    <Notice tone={state === 'going' ? 'success' : 'info'} title={statusTexts()[state].title}>
      {state === 'going' ? <PartySeats plusOnes={plusOnes} /> : null}
      {statusTexts()[state].text}
    </Notice>
  )
}

export function DeclinedNotice({ getsNotes, hasRole }: NonNullable<InvitationView['declined']>): ReactNode {
  return (
    <Notice title={t('You can’t make it. Thanks for telling us.')}>
      {getsNotes ? `${t('If we publish notes, we’ll email them to you.')} ` : ''}
      {hasRole
        ? t('You have a role at this event, so you still get its emails.')
        : t('You’ll get no other email about this event, unless its day or format changes.')}
    </Notice>
  )
}

/** A button that makes this browser forget its people, and leads to the RSVP form. Works without JavaScript. */
export function NotYouButton({ slug }: { slug: string }): ReactNode {
  return (
    <ForgetBrowserForm action={paths.api.forgetSeat(slug)} className="inline">
      <button type="submit" className="cursor-pointer whitespace-nowrap underline underline-offset-4">
        {t('Not you?')}
      </button>
    </ForgetBrowserForm>
  )
}
