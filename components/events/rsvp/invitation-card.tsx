import type { ReactNode } from 'react'
import { BoardLink, type BoardState } from '#components/events/board-link.tsx'
import { SeatFields, seatAct } from '#components/events/rsvp/seat-fields.tsx'
import { ZoneField } from '#components/events/rsvp/zone-field.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { InvitationView } from '#lib/events/announcements/view'
import type { Draft } from '#lib/http/handler/drafts'
import { paths } from '#lib/paths'

const words = {
  going: { title: 'Your seat is saved.', text: 'Check your email for the details, and a link to change or cancel.' },
  waitlisted: { title: 'You’re on the waitlist.', text: 'If a seat opens up for you, we’ll email you.' },
  'to-approve': { title: 'We got your RSVP.', text: 'An organizer still has to approve it. We’ll email you.' },
  ended: {
    title: 'This RSVP is canceled.',
    text: 'An invitation can’t change that. Open the link to your RSVP instead.',
  },
}

/** Whose invitation this is, and its button. Plain forms, which work without JavaScript. */
export function InvitationCard({
  token,
  invitation: { event, name, email, state, closed },
  board,
  draft,
}: {
  token: string
  invitation: InvitationView
  board: BoardState
  draft: Draft | null
}): ReactNode {
  if (closed)
    return (
      <Card as="section" className="grid gap-5">
        <Notice tone="warning" title={closed} />
        <ButtonLink href={paths.events()}>See upcoming events</ButtonLink>
      </Card>
    )
  return (
    <Card as="section" className="grid gap-5">
      <p className="wrap-anywhere">
        This invitation is for{' '}
        <strong>
          <bdi>{name || email}</bdi>
        </strong>
        {name ? ` (${email})` : null}.{' '}
        <TextLink href={`${paths.event(event.slug)}#rsvp`} className="whitespace-nowrap">
          Not you?
        </TextLink>
      </p>
      {state ? (
        <>
          <Notice tone={state === 'going' ? 'success' : 'info'} title={words[state].title}>
            {words[state].text}
          </Notice>
          {state === 'going' ? <BoardLink slug={event.slug} board={board} wide /> : null}
          <form method="post" action={paths.api.rsvpLink(event.slug)}>
            <input type="hidden" name="email" value={email} />
            <SubmitButton variant="quiet" wide>
              Email me my RSVP link
            </SubmitButton>
          </form>
        </>
      ) : (
        <form method="post" action={paths.api.invitation(token)} className="grid gap-5">
          <FormErrors failure={draft?.failure} scope="rsvp" />
          <ZoneField />
          {name ? null : (
            <TextInput
              scope="rsvp"
              name="name"
              label="Your name"
              autoComplete="name"
              maxLength={60}
              required
              defaultValue={draft?.values.name}
              errors={draft?.failure.fields?.name}
            />
          )}
          <SeatFields event={event} draft={draft} />
          <SubmitButton wide>{seatAct(event)}</SubmitButton>
        </form>
      )}
    </Card>
  )
}
