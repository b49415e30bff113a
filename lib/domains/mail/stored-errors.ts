import { storedTextTranslator } from '#lib/translation/stored-text'
import { t } from '#lib/translation/t'
import {
  adviceByCause,
  type DeliveryCause,
  describeStoredFailure,
  failureSentences,
  type MailErrorColumns,
} from './rules-delivery-failures.ts'

const translateStoredText = storedTextTranslator(() => [
  ...Object.values(failureSentences),
  ...(Object.keys(adviceByCause()) as DeliveryCause[]).flatMap((cause) =>
    ['MAIL_URL', 'MAIL_BROADCAST_URL'].map(
      (setting) => () => adviceByCause()[cause]?.replaceAll('MAIL_URL', setting) ?? '',
    ),
  ),
  // SQL writes these, in store-suppressed-addresses.ts, store-held.ts and lib/domains/sample/leave-local-mode.ts.
  () => t('The mail server refused an email to this subscriber.'),
  () => t('We held it after a restore, since it may have gone out already.'),
  () => t('It only reached the local mailbox, before this site was online.'),
  (subject) => t('“{subject}” only reached the local mailbox, before this site was online.', { subject }),
])

/**
 * Shows a mail error in the site's language: from its columns where they describe it, and otherwise by recognizing the
 * sentences of its text. That is stored in English, so that it can be shown in any later language of the site.
 */
export const translateMailError = (stored: string, columns?: MailErrorColumns): string =>
  (columns && describeStoredFailure(stored, columns)) ?? translateStoredText(stored)

/** An email's row as people see it: its error is in the site's language, and the columns behind that are left out. */
export const withTranslatedError = <T extends MailErrorColumns & { lastError: string | null }>(row: T) => {
  const { errorCause, errorSetting, errorCommand, errorResponse, ...mail } = row
  const columns = { errorCause, errorSetting, errorCommand, errorResponse }
  return { ...mail, lastError: row.lastError && translateMailError(row.lastError, columns) }
}

/** For blocked addresses, whose reason is stored only as text. */
export const withTranslatedReason = <T extends { reason: string }>(row: T): T => ({
  ...row,
  reason: translateMailError(row.reason),
})
