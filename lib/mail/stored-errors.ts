import { storedTextTranslator } from '#lib/translation/stored-text'
import { t } from '#lib/translation/t'
import { adviceByCause, type DeliveryCause, failureSentences } from './rules-delivery-failures.ts'

/** Shows a mail error in the site's language. Errors are stored in English, so that they can be shown in any later language of the site. */
export const translateMailError = storedTextTranslator(() => [
  ...Object.values(failureSentences),
  ...(Object.keys(adviceByCause()) as DeliveryCause[]).flatMap((cause) =>
    ['MAIL_URL', 'MAIL_BROADCAST_URL'].map(
      (setting) => () => adviceByCause()[cause]?.replaceAll('MAIL_URL', setting) ?? '',
    ),
  ),
  // SQL writes these, in store-suppressed-addresses.ts and lib/sample/leave-local-mode.ts.
  () => t('The mail server refused an email to this subscriber.'),
  () => t('It only reached the local mailbox, before this site was online.'),
  (subject) => t('“{subject}” only reached the local mailbox, before this site was online.', { subject }),
])

export const withTranslatedReason = <T extends { reason: string }>(row: T): T => ({
  ...row,
  reason: translateMailError(row.reason),
})
