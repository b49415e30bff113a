import type { Tx } from '#lib/db/client'

/** What organizers said about their mail plan. */
export type EmailsPerDayAnswer = number | 'no-limit' | 'unanswered'

export async function getEmailsPerDayAnswer(tx: Tx): Promise<EmailsPerDayAnswer> {
  const site = await tx.site.findFirst({ select: { emailsPerDay: true } })
  return site?.emailsPerDay === 0 ? 'no-limit' : (site?.emailsPerDay ?? 'unanswered')
}

/** How many emails a day the mail plan allows. Null if no limit is known. */
export async function getEmailsPerDay(tx: Tx): Promise<number | null> {
  const answer = await getEmailsPerDayAnswer(tx)
  return typeof answer === 'number' ? answer : null
}

export async function saveEmailsPerDay(tx: Tx, answer: number | 'no-limit'): Promise<void> {
  await tx.site.updateMany({ data: { emailsPerDay: answer === 'no-limit' ? 0 : answer } })
}
