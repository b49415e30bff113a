import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { LabeledDetailsList } from '#components/ui/labeled-details-list.tsx'
import { type Subscriber, subscriptionOriginLabel } from '#domains/people/subscriptions/view'
import { t, tIn } from '#lib/translation/t'

type Props = { subscriber: Subscriber; zone: string; membersOnly: boolean; remove: FormAction }

/** A subscription with its proof of consent, and the button that removes it. */
export function SubscriptionDetails({ subscriber, zone, membersOnly, remove }: Props): ReactNode {
  const { source, importedFrom, confirmedAt, confirmedFrom, endedAt, undeliverable, pausedByBlock } = subscriber
  const proof = [
    { label: t('Subscribed'), value: <Timestamp at={confirmedAt} zone={zone} /> },
    {
      label: tIn('on which page', 'Signed up on'),
      value: <SubscriptionOrigin source={source} importedFrom={importedFrom} />,
    },
    ...(confirmedFrom
      ? [{ label: t('IP address'), value: <span className="wrap-anywhere">{confirmedFrom}</span> }]
      : []),
  ]
  const end = endedAt ? [{ label: endLabelOf(subscriber), value: <Timestamp at={endedAt} zone={zone} /> }] : []
  // A guest who opts out without ever subscribing is stored as a subscription with equal start and end times.
  const neverSubscribed = endedAt?.getTime() === confirmedAt.getTime()
  // A site for members only would just end the subscription. One that a bounce or a block has paused could still resume.
  const mayRemove = !membersOnly || !endedAt || undeliverable || pausedByBlock

  return (
    <>
      <LabeledDetailsList items={neverSubscribed ? end : [...end, ...proof]} />
      {mayRemove ? <RemoveForm {...{ subscriber, membersOnly, remove }} /> : null}
    </>
  )
}

function endLabelOf({ undeliverable, pausedByBlock }: Subscriber): string {
  if (pausedByBlock) return t('Paused by the block')

  return undeliverable ? t('Email bounced') : t('Unsubscribed')
}

function RemoveForm({ subscriber: { id, email }, membersOnly, remove }: Omit<Props, 'zone'>): ReactNode {
  const text = membersOnly
    ? t('{email} gets no emails about new events unless they sign up again. They stay a member, and can sign in.', {
        email,
      })
    : t(
        'This deletes the subscription of {email} and the record that they agreed. They get no emails about new events unless they sign up again.',
        { email },
      )

  return (
    <SingleButtonForm action={remove} fields={{ id }} className="mt-5 grid justify-items-start gap-2 wrap-anywhere">
      <ConfirmButton variant="secondary" question={t('Remove this subscriber?')} text={text} yes={t('Remove')}>
        {t('Remove subscriber')}
      </ConfirmButton>
    </SingleButtonForm>
  )
}

export function SubscriptionOrigin({
  source,
  importedFrom,
}: {
  source: string | null
  importedFrom: string | null
}): ReactNode {
  return (
    <span>
      {source ? subscriptionOriginLabel(source) : t('Never subscribed')}
      {importedFrom ? <span className="block text-fine text-muted wrap-anywhere">{importedFrom}</span> : null}
    </span>
  )
}
