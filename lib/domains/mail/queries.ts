import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { isId } from '#lib/ids'
import { type PagePosition, pageOf } from '#lib/paging'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import {
  type DeliveryStatus,
  deliveryStatusOf,
  isResendableKind,
  noSuchMail,
  type SenderRecord,
  senderAddressOf,
  senderDnsRecords,
} from './rules.ts'
import type { MailErrorColumns } from './rules-delivery-failures.ts'
import {
  countLocalMail,
  countMails,
  countResendableMails,
  type FailedRow,
  findMail,
  listFailedMails,
  listLocalMail,
  type MailCount,
} from './store.ts'
import { listSuppressedAddresses, type SuppressedRecipient } from './store-suppressed-addresses.ts'
import { translateMailError, withTranslatedError, withTranslatedReason } from './stored-errors.ts'

export type FailedMail = FailedRow & { mayResend: boolean }

/** A page of emails that could not be delivered, with the reasons. For organizers, who never see the content. */
export async function getFailedMails(
  actor: Actor,
  page = 1,
): Promise<Result<PagePosition & { mails: FailedMail[]; resendable: number }>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see this.'))
  const [found, resendable] = await Promise.all([listFailedMails(page), countResendableMails()])
  return ok({
    ...found,
    resendable,
    mails: found.mails.map((mail) => ({ ...withTranslatedError(mail), mayResend: isResendableKind(mail.kind) })),
  })
}

/** How many emails of each kind were sent, failed or dropped in the last 30 days. For organizers. */
export async function getMailCounts(actor: Actor): Promise<Result<MailCount[]>> {
  return isOrganizer(actor) ? ok(await countMails()) : organizersOnly(t('Only organizers can see this.'))
}

/** How many emails are waiting for another attempt, by reason. For organizers. */
export async function getRetryingMails(actor: Actor): Promise<Result<RetryingMails[]>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see this.'))

  const groups = await countRetryingMails()
  return ok(groups.map(({ count, reason, ...columns }) => ({ count, reason: translateMailError(reason, columns) })))
}

export type { SuppressedRecipient } from './store-suppressed-addresses.ts'

/** The addresses that we no longer email. For organizers. */
export async function getSuppressedAddresses(actor: Actor): Promise<SuppressedRecipient[]> {
  return isOrganizer(actor) ? (await listSuppressedAddresses()).map(withTranslatedReason) : []
}

export type MailDelivery = {
  id: string
  kind: string
  recipient: string
  status: DeliveryStatus
  /** Whether it waits for the daily limit, or was stopped while it did. */
  isHeld: boolean
  attempts: number
  at: Date
  /** The mail server’s response when it accepted the email. */
  response: string | null
  lastError: string | null
}

/** The delivery status of an email, without its content. For organizers. */
export async function getDeliveryStatus(actor: Actor, id: string): Promise<Result<MailDelivery>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see this.'))
  const mail = isId(id) ? await findMail(id) : null
  if (!mail) return noSuchMail()
  const { kind, recipient, isHeld, attempts, response, createdAt, sentAt, failedAt, droppedAt } = mail
  const lastError = mail.lastError && translateMailError(mail.lastError, mail)
  const at = sentAt ?? failedAt ?? droppedAt ?? createdAt
  return ok({ id, kind, recipient, status: deliveryStatusOf(mail), isHeld, attempts, at, response, lastError })
}

/** The sender’s address, the mail server (null in local mode), and the DNS records that delivery depends on. */
export async function getMailSenderSetup(
  actor: Actor,
): Promise<Result<{ from: string; host: string | null; records: SenderRecord[] }>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see this.'))
  const { mailFrom, mailUrl } = env()
  const host = mailUrl ? new URL(mailUrl).hostname : null
  return ok({ from: senderAddressOf(mailFrom), host, records: senderDnsRecords(mailFrom) })
}

type LocalMails = Awaited<ReturnType<typeof listLocalMail>>

/**
 * Lists the newest emails in local mode's mailbox, optionally only those to one address. It checks no permission, since
 * its route answers only requests from this machine (lib/http/require-local-request.ts).
 */
export async function getLocalMail(to?: string): Promise<LocalMails> {
  return listLocalMail({ to, take: 500 })
}

const localPageSize = 50

/** Returns a page of local mode's mailbox, newest first, or the last page if `wanted` is too high. */
export async function getLocalMailPage(wanted: number): Promise<PagePosition & { mails: LocalMails }> {
  const { page, pages, offset } = pageOf(await countLocalMail(), wanted, localPageSize)
  return { mails: await listLocalMail({ skip: offset, take: localPageSize }), page, pages }
}

export type RetryingMails = { count: number; reason: string }

/**
 * Counts the emails that wait for a retry, by reason, largest group first. It groups by the SMTP reply code, because
 * the rest of a server's response often has a different id for each email.
 */
async function countRetryingMails(): Promise<(RetryingMails & MailErrorColumns)[]> {
  return db().$queryRaw`
    SELECT count(*)::int AS count, min("lastError") AS reason,
           "errorCause", "errorSetting", "errorCommand", min("errorResponse") AS "errorResponse"
      FROM "OutgoingMail"
     WHERE "lastError" IS NOT NULL AND mail_is_waiting("OutgoingMail")
     GROUP BY "errorCause", "errorSetting", "errorCommand", coalesce(left("errorResponse", 3), "lastError")
     ORDER BY count(*) DESC, reason LIMIT 5`
}
