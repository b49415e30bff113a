import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { RsvpLinkView } from '#domains/events/pages/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { TopicField } from './topic-field.tsx'

// Components for a guest whose email address already has an RSVP, or is known under a different name.

type KnownEmailNoticeProps = { name: string; mayRename: boolean } & NonNullable<RsvpLinkView['known']>

/** A notice above Confirm that says which person the email address belongs to. */
export function KnownEmailNotice({ name, mayRename, otherName, rsvp }: KnownEmailNoticeProps): ReactNode {
  if (!rsvp)
    return (
      <Notice title={t('We know this email address by another name.')}>
        <span className="wrap-anywhere">
          {mayRename
            ? tRich(
                'This RSVP will be for {name}, unless you change your name. A second person needs their own email address.',
                {
                  name: <bdi>{name}</bdi>,
                },
              )
            : tRich('This RSVP will be for {name}, not {otherName}. A second person needs their own email address.', {
                name: <bdi>{name}</bdi>,
                otherName: <bdi>{otherName}</bdi>,
              })}
        </span>
      </Notice>
    )
  return (
    <Notice
      title={
        rsvp.state === 'going'
          ? t('This email address already has a seat.')
          : t('This email address already has an RSVP.')
      }
    >
      <span className="wrap-anywhere">
        {tRich('It’s for {name}.', { name: <bdi>{name}</bdi> })}{' '}
        {otherName ? tRich('{name} doesn’t have an RSVP yet.', { name: <bdi>{otherName}</bdi> }) : null}
      </span>
    </Notice>
  )
}

type OtherEmailFormProps = { link: RsvpLinkView; open: boolean }

/** A form to RSVP for a second person. A signed-in guest needs it, as the event's page hides its form from them. */
export function RsvpForSecondPersonForm({ link: { known, event, topic }, open }: OtherEmailFormProps): ReactNode {
  if (event.rsvpsClosed) return null
  const field = { scope: 'other', autoComplete: 'off', required: true }
  return (
    <details className="fold" open={open}>
      <summary>{t('Use another email address')}</summary>
      <form method="post" action={paths.api.rsvps(event.slug)} data-sends-email className="mt-3 grid gap-4">
        <TextInput {...field} name="name" label={t('Their name')} defaultValue={known?.otherName ?? ''} />
        <TextInput {...field} name="email" type="email" label={t('Their email address')} />
        {known?.otherName && topic ? <TopicField scope="other" name="topic" defaultValue={topic} /> : null}
        <SubmitButton variant="secondary" wide>
          {t('Email them a link')}
        </SubmitButton>
        <TrapField />
      </form>
    </details>
  )
}
