import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextArea } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { nextEventSentenceOf } from '#domains/events/feedback/view-next-event'
import type { FeedbackLink } from '#domains/notes/feedback/feedback'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const ratingValues = [1, 2, 3, 4, 5]

type Props = { token: string; link: FeedbackLink; draft: Draft | null; isOutsider: boolean }

/** Asks a guest to rate the event, and offers emails about the next ones. Plain forms, which work without JavaScript. */
export function FeedbackCard({ token, link, draft, isOutsider }: Props): ReactNode {
  const { hasRating, hasComment, rating, comment, subscribed, email, next } = link
  const isCommentHidden = hasComment && comment === null
  const address = <strong className="wrap-anywhere">{email}</strong>
  return (
    <div className="grid gap-6">
      <FormErrors failure={draft?.failure} />
      <Card as="section" tone="act" aria-labelledby="rate" className="grid gap-5">
        <h2 id="rate" className="text-title">
          {t('Was the hour worth your time?')}
        </h2>
        {hasRating ? (
          <Notice
            tone="success"
            title={
              rating
                ? t('Thank you. You gave it {rating} out of 5.', { rating })
                : t('Thank you. Your rating is saved.')
            }
          >
            {t('You can still change it.')}
          </Notice>
        ) : null}
        <form method="post" action={paths.api.feedback(token)} className="grid gap-2">
          <input type="hidden" name="action" value="rate" />
          <div className="grid grid-cols-5 gap-2">
            {ratingValues.map((value) => (
              <SubmitButton
                key={value}
                name="value"
                value={String(value)}
                wide
                variant={value === rating ? 'primary' : 'secondary'}
              >
                {tRich('{rating}<hidden> of 5</hidden>', { rating: value, hidden: <span className="sr-only" /> })}
              </SubmitButton>
            ))}
          </div>
          <p className="flex justify-between text-fine text-muted">
            <span>{t('Not really')}</span>
            <span>{t('Definitely')}</span>
          </p>
        </form>
        <p className="text-fine text-muted">{t('We don’t show who gave which rating.')}</p>
        {hasRating || hasComment ? (
          <form id="comment" method="post" action={paths.api.feedback(token)} className="grid gap-4">
            <input type="hidden" name="action" value="comment" />
            <input type="hidden" name="ifBlank" value={isCommentHidden ? 'keep' : 'delete'} />
            <TextArea
              name="comment"
              label={t('Anything to add?')}
              hint={t('Organizers read it without your name.')}
              optional
              rows={3}
              defaultValue={draft?.values.comment ?? comment ?? ''}
              errors={draft?.failure?.fields?.comment}
            />
            {hasComment && !draft ? (
              <Notice tone="success" title={t('Your comment is saved.')}>
                {isCommentHidden ? (
                  <p>
                    {tRich('<link>Sign in</link> to read it, or write a new one to replace it.', {
                      link: <TextLink href={paths.signIn(paths.feedback(token))} />,
                    })}
                  </p>
                ) : null}
              </Notice>
            ) : null}
            <SubmitButton wide variant="secondary">
              {t('Save comment')}
            </SubmitButton>
          </form>
        ) : null}
      </Card>
      <Card as="section" aria-labelledby="next" className="grid gap-5">
        <h2 id="next" className="text-title">
          {t('The next event')}
        </h2>
        {next ? (
          <>
            <p className="wrap-anywhere">{nextEventSentenceOf(next, next.when)}</p>
            <ButtonLink href={paths.event(next.slug)} variant={hasRating ? 'secondary' : 'primary'} wide>
              {t('See the next event')}
            </ButtonLink>
            {isOutsider ? null : <EmailMyLinkForm slug={next.slug} email={email} />}
          </>
        ) : null}
        {subscribed ? (
          <p>{tRich('We’ll email {email} invitations, and sometimes news.', { email: address })}</p>
        ) : (
          <form method="post" action={paths.api.feedback(token)} className="grid gap-5">
            <input type="hidden" name="action" value="subscribe" />
            <p>{tRich('Want invitations, and sometimes news, at {address}? Unsubscribe anytime.', { address })}</p>
            <SubmitButton wide variant="secondary">
              {t('Email me about new events')}
            </SubmitButton>
          </form>
        )}
        <p>
          <TextLink href={paths.events()}>{t('See upcoming events')}</TextLink>
        </p>
      </Card>
    </div>
  )
}

/**
 * Leads a guest to their seat at the next event. Everyone sees it: a thank-you gets forwarded, and may have no warning,
 * so its rating link must neither give that seat nor reveal it.
 */
function EmailMyLinkForm({ slug, email }: { slug: string; email: string }): ReactNode {
  return (
    <form
      method="post"
      action={paths.api.rsvpLink(slug)}
      data-sends-email
      className="flex flex-wrap items-center gap-3"
    >
      <input type="hidden" name="email" value={email} />
      <p>{t('Already have an RSVP?')}</p>
      <SubmitButton variant="secondary" size="small">
        {t('Email me my link')}
      </SubmitButton>
      <TrapField />
    </form>
  )
}
