import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { MoreMenu } from '#components/organize/more-menu.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import {
  formatLabels,
  silentWebhookReason,
  truncateWebhookUrl,
  type WebhookView,
  webhookKindLabel,
} from '#domains/site/webhooks/view'
import { t } from '#lib/translation/t'

type Props = { webhooks: readonly WebhookView[]; test: FormAction; remove: FormAction }

export function WebhookList({ webhooks, test, remove }: Props): ReactNode {
  return (
    <ul className="border-line border-t">
      {webhooks.map(({ id, url, kinds, format, secret, stopped, silent }) => (
        <li key={id} className="grid gap-4 border-line border-b py-5">
          <div>
            <p className="flex flex-wrap items-center gap-3">
              <span className="font-semibold wrap-anywhere">{truncateWebhookUrl(url)}</span>
              {format === 'standard' ? null : <Badge>{formatLabels()[format]}</Badge>}
              {stopped ? <Badge tone="no">{t('Stopped')}</Badge> : null}
            </p>
            <p className="text-muted">{kinds.map(webhookKindLabel).join(', ')}</p>
            {silent ? <p className="text-fine">{silentWebhookReason()}</p> : null}
            {stopped && !silent ? (
              <p className="text-fine">
                {t('The server said this webhook is gone. A successful test starts it again.')}
              </p>
            ) : null}
          </div>
          <details className="fold">
            <summary>{t('Signing secret')}</summary>
            <CopyableTextBox
              label={t('Signing secret of {address}', { address: truncateWebhookUrl(url) })}
              text={secret}
              short
            />
          </details>
          <div className="flex flex-wrap items-start justify-between gap-3">
            <SingleButtonForm action={test} fields={{ id }} className="grid gap-2">
              <SubmitButton variant="secondary" size="small">
                {tRich('Send test<hidden> to {address}</hidden>', {
                  hidden: <span className="sr-only" />,
                  address: truncateWebhookUrl(url),
                })}
              </SubmitButton>
            </SingleButtonForm>
            <SingleButtonForm action={remove} fields={{ id }} className="grid gap-2">
              <MoreMenu subject={truncateWebhookUrl(url)}>
                <ConfirmButton
                  variant="secondary"
                  question={t('Remove this webhook?')}
                  text={t('It won’t hear from this site anymore. This also deletes its log.')}
                  yes={t('Remove')}
                >
                  {t('Remove {name}', { name: truncateWebhookUrl(url) })}
                </ConfirmButton>
              </MoreMenu>
            </SingleButtonForm>
          </div>
        </li>
      ))}
    </ul>
  )
}
