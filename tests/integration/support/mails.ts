import type { MailKind } from '#domains/mail/payload-and-template-types'
import { getLocalMail } from '#domains/mail/queries'
import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import type { OutgoingMail } from '#lib/db/generated/client'

/** The outbox, oldest first, optionally of one kind. Ids are random, so the jobs order mails of the same millisecond. */
export async function outbox(kind?: MailKind): Promise<OutgoingMail[]> {
  const mails = await db().$queryRaw<OutgoingMail[]>`
    SELECT m.* FROM "OutgoingMail" m LEFT JOIN graphile_worker.jobs j ON j.key = 'mail:' || m."id"
    ORDER BY m."createdAt", j.id, m."id"`
  return mails.filter((mail) => !kind || mail.kind === kind)
}

/** All mails except dropped ones, as "kind recipient", sorted. */
export async function queued(): Promise<string[]> {
  const mails = await db().outgoingMail.findMany({ where: { droppedAt: null } })
  return mails.map(({ kind, recipient }) => `${kind} ${recipient}`).sort()
}

/** Sends all waiting mails, oldest first, as the worker would. */
export async function deliver(): Promise<void> {
  const waiting = (await outbox()).filter(({ sentAt, droppedAt, failedAt }) => !sentAt && !droppedAt && !failedAt)
  for (const { id } of waiting) await workers['send-mail']({ mailId: id }, { attempt: 1, last: false })
}

export type Message = Awaited<ReturnType<typeof getLocalMail>>[number]

/** The messages to an address, newest first. */
export async function mailbox(to: string): Promise<Message[]> {
  return getLocalMail(to)
}

/** All that a message says, without random data that could spell any short word: pictures, and the signatures of links. */
export function wordsOf(mail: Message | undefined): string {
  if (!mail) throw new Error('There is no such mail.')
  return JSON.stringify(mail)
    .replaceAll(/;base64,[\w+/=]+/g, '')
    .replaceAll(/\.[\w-]{32,}/g, '')
}

/** The token of the first link in a message to this part of the site. */
export function tokenIn(
  mail: Message | undefined,
  part:
    | 'rsvp'
    | 'invitation'
    | 'j'
    | 'sign-in/link'
    | 'address'
    | 'subscribe'
    | 'unsubscribe'
    | 'reminders'
    | 'feedback'
    | 'undo-series'
    | 'rejoin-series'
    | 'still-meeting'
    | 'notes-request'
    | 'offer',
): string {
  const found = new RegExp(`/${part}/([\\w.%-]+)`).exec(mail?.text ?? '')?.[1]
  if (!found) throw new Error(`No link to /${part} in ${JSON.stringify(mail?.subject)}.`)
  return decodeURIComponent(found)
}

/** The six-digit code of a sign-in or RSVP mail. */
export function codeIn(mail: Message | undefined): string {
  const found = /^ {4}(\d{6})$/m.exec(mail?.text ?? '')?.[1]
  if (!found) throw new Error('The mail has no code.')
  return found
}

/** The task names of waiting jobs. */
export async function jobs(): Promise<string[]> {
  const rows = await db().$queryRaw<{ task: string }[]>`
    SELECT task_identifier AS task FROM graphile_worker.jobs ORDER BY id`
  return rows.map(({ task }) => task)
}
