import { Ban, Copy, EyeOff, Repeat, Trash2 } from 'lucide'
import type { ReactNode } from 'react'
import { hasExpectedGuests } from '#components/events/guests/guest-counts.ts'
import { MoreMenu, MoreMenuLink } from '#components/organize/more-menu.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { RemovalPreview } from '#domains/events/changes/queries'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import { paths } from '#lib/paths'
import type { Result } from '#lib/result'
import { t } from '#lib/translation/t'

type Props = {
  event: ManagedEvent
  past: boolean
  /** The consequences of unpublishing or deleting the event, or the reason why that isn't allowed. */
  removing: Result<RemovalPreview>
}

/** The rare actions on an event: copy, repeat, cancel, and unpublish it or delete its draft. */
export function EventMenu(props: Props & { withdraw: FormAction; remove: FormAction }): ReactNode {
  const { event, withdraw, remove } = props
  const { id, status } = event

  return (
    <SingleButtonForm key={status} action={status === 'draft' ? remove : withdraw} fields={{ id }} className="contents">
      <MoreMenu subject={event.title}>
        <MoreMenuLink href={paths.organizeEventCopy(id)} icon={Copy}>
          {t('Copy event')}
        </MoreMenuLink>
        {event.seriesId ? null : (
          <MoreMenuLink href={paths.organizeNewSeries(id)} icon={Repeat}>
            {t('Repeat event')}
          </MoreMenuLink>
        )}
        {isPublishedAndUpcoming(event, new Date()) ? (
          <MoreMenuLink href={paths.organizeCancel(id)} icon={Ban}>
            {t('Cancel event')}
          </MoreMenuLink>
        ) : null}
        {status === 'draft' ? <DeleteDraftButton removing={props.removing} /> : null}
        {status === 'published' ? <UnpublishButton {...props} /> : null}
      </MoreMenu>
    </SingleButtonForm>
  )
}

function DeleteDraftButton({ removing }: Pick<Props, 'removing'>): ReactNode {
  if (!removing.ok) return <p>{removing.failure.message}</p>

  const { effects, readers } = removing.value
  const text = [...effects, t('You can’t undo this.'), ...(readers ? [t('People with a role get an email.')] : [])]
  return (
    <ConfirmButton variant="secondary" question={t('Delete this draft?')} text={text.join(' ')} yes={t('Delete draft')}>
      <Icon of={Trash2} />
      {t('Delete draft')}
    </ConfirmButton>
  )
}

/** Says why an event can't be unpublished, unless that is obvious: it has guests, or is over. */
function UnpublishButton({ event, past, removing }: Props): ReactNode {
  if (!removing.ok) {
    const hasGuests = hasExpectedGuests(event.parties)
    return past || hasGuests ? null : <p>{`${t('You can’t unpublish it.')} ${removing.failure.message}`}</p>
  }

  const { label, ...question } = unpublishTextsOf(removing.value)
  return (
    <ConfirmButton variant="secondary" isDestructive={false} yes={label} {...question}>
      <Icon of={EyeOff} />
      {label}
    </ConfirmButton>
  )
}

function unpublishTextsOf({ didNotHappen, effects }: RemovalPreview): Record<'label' | 'question' | 'text', string> {
  if (didNotHappen)
    return {
      label: t('It didn’t happen'),
      question: t('Didn’t meet?'),
      text: t('Take this event off the site and out of all counts. No one gets an email, and Publish undoes it.'),
    }

  return {
    label: t('Unpublish'),
    question: t('Unpublish this event?'),
    text: [t('No one has RSVP’d, so you can unpublish it. It goes back to being a draft.'), ...effects].join(' '),
  }
}
