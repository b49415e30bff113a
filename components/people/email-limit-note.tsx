import type { ReactNode } from 'react'
import { maxMailsPerHour } from '#domains/mail/rules-hourly-limit'
import { t } from '#lib/translation/t'

/**
 * Goes wherever a page says that we sent an email that the hourly limit may have dropped. Everyone sees it, so that it
 * reveals nothing about an address.
 */
export function EmailLimitNote(): ReactNode {
  return (
    <p className="text-fine text-muted">
      {t('You can ask for {count} emails an hour. After that we send none, but the earlier ones still work.', {
        count: maxMailsPerHour,
      })}
    </p>
  )
}
