import { enqueueMail } from '#domains/mail/outbox'
import { lockSite, readSite, saveHostAndContact } from '#domains/site/store'
import type { Member } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { editConflict, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { Handover } from './schema.ts'

/** Passes an organizer's duties to another organizer, and emails the successor. The caller has locked both people. */
export async function handOver(
  tx: Tx,
  from: Person,
  successor: Person,
  { hosts, contactEmail: typedContact, revision }: Handover,
  actor: Member,
): Promise<Result<null>> {
  if ((await lockSite(tx)) !== revision)
    return editConflict(
      t('Someone else just saved the settings.'),
      t('Check the host and the contact, then try again.'),
    )
  const site = await readSite(tx)
  const contactEmail = typedContact ?? null
  if (site && (site.hosts !== hosts || site.contactEmail !== contactEmail)) {
    await saveHostAndContact(tx, { hosts, contactEmail }, await readDatabaseTime(tx))
    await recordAuditEntry(tx, actor, { act: 'settings-saved', subject: 'site' })
  }
  // The calendar invites of these events and series follow within minutes.
  await tx.owner.updateMany({ where: { personId: from.id }, data: { personId: successor.id } })
  if (successor.id !== actor.id) await emailSuccessor(tx, from, successor)
  return ok(null)
}

async function emailSuccessor(tx: Tx, from: Person, successor: Person): Promise<void> {
  const tokens = await tx.accessToken.findMany({ where: { personId: from.id }, orderBy: { name: 'asc' } })
  const payload = { fromId: from.id, stoppedTokens: tokens.map(({ name }) => name) }

  await enqueueMail(tx, { kind: 'handed-over', to: successor.email, payload })
}
