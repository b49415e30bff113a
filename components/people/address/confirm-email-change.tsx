import type { ReactNode } from 'react'
import { PageHeader } from '#components/layout/page.tsx'
import { EmailLimitNote } from '#components/people/email-limit-note.tsx'
import { Card } from '#components/ui/card.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Link = {
  side: 'old' | 'new'
  state: 'open' | 'waiting' | 'done' | 'ended' | 'taken'
  newEmail: string
  oldEmail: string | null
  oldIsGone: boolean
}

/** The page that confirms a change of email address. Both the old and the new address get a link to it. */
export function ConfirmEmailChange({ link, token }: { link: Link; token: string }): ReactNode {
  const { title, lead } = headerTextOf(link)
  // The request said that the old mailbox is lost. If someone opens its link anyway, they probably want to cancel.
  const mayObject = link.oldIsGone && link.side === 'old'
  return (
    <>
      <PageHeader title={title} lead={lead} />
      {link.state === 'open' || link.state === 'waiting' ? (
        <Card tone="act" className="grid gap-4">
          {link.state === 'waiting' ? <EmailOutageNotice /> : null}
          <form method="post" action={paths.api.addressChange()} className="flex flex-wrap gap-3">
            <input type="hidden" name="token" value={token} />
            {link.state === 'open' ? (
              <SubmitButton name="action" value="confirm" variant={mayObject ? 'secondary' : 'primary'}>
                {link.side === 'old' ? t('Change my email address') : t('Yes, use this address')}
              </SubmitButton>
            ) : null}
            <SubmitButton name="action" value="refuse" variant={mayObject ? 'primary' : 'secondary'}>
              {mayObject ? t('Stop the change') : link.state === 'open' ? t('No') : t('Cancel the change')}
            </SubmitButton>
          </form>
          {link.state === 'waiting' && !link.oldIsGone ? <EmailLimitNote /> : null}
        </Card>
      ) : null}
    </>
  )
}

function headerTextOf({ side, state, newEmail, oldEmail, oldIsGone }: Link): { title: string; lead: ReactNode } {
  const address = <strong className="wrap-anywhere">{newEmail}</strong>
  if (oldIsGone && state === 'open' && side === 'old')
    return {
      title: t('Change your email address?'),
      lead: tRich(
        'Unless you stop it, we’ll change it to {address} after three days. Stopping also signs out the browser that asked.',
        { address },
      ),
    }
  if (oldIsGone && state === 'waiting' && side === 'new')
    return {
      title: t('You’re all set'),
      lead: tRich(
        'We’ll switch to {address} three days after you confirmed, unless your old address objects. Until then, stay signed in, and don’t sign in or RSVP with the new one.',
        { address },
      ),
    }
  if (oldIsGone && state === 'ended')
    return { title: t('The change is stopped'), lead: t('The account keeps its email address.') }
  switch (state) {
    case 'open':
      return side === 'old'
        ? {
            title: t('Change your email address?'),
            lead: tRich(
              'We’ll change it from {oldAddress} to {address}, once you’ve confirmed from both addresses. You’ll stay signed in only in the browser where you asked for this.',
              { address, oldAddress: <strong className="wrap-anywhere">{oldEmail}</strong> },
            ),
          }
        : {
            title: t('Is this your email address?'),
            lead: oldIsGone
              ? tRich('Someone wants to use {address} for their account. It changes three days after you confirm.', {
                  address,
                })
              : tRich(
                  'Someone wants to use {address} for their account. It changes once the old address has confirmed, too.',
                  { address },
                ),
          }
    case 'waiting':
      return {
        title: t('One more step'),
        lead:
          side === 'old'
            ? t('Now confirm from your new address. We emailed you there, too. Nothing changes until you do.')
            : t('Now confirm from your old address. We emailed you there, too. Nothing changes until you do.'),
      }
    case 'done':
      return {
        title: t('Your email address has changed'),
        lead: tRich('From now on, sign in with {address}.', { address }),
      }
    case 'taken':
      return {
        title: t('This email address already has an account'),
        lead: tRich('Nothing changed. To use that account, sign in with {address}.', { address }),
      }
    case 'ended':
      return {
        title: t('This link no longer works'),
        lead: t('Nothing changed. You can start over in Settings.'),
      }
  }
}
