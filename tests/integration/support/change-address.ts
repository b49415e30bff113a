import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { emailChangeTokenScope } from '#domains/people/account/rules-email-change'
import type { Member } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { valued } from '#tests/support/community/factories'

/** Changes a member's email address, confirmed from both sides. Sends no email and runs no job. */
export async function changeAddress(member: Member, email: string): Promise<Member> {
  valued(await requestAddressChange(member, { email }))
  const change = await db().addressChange.findFirstOrThrow({ where: { personId: member.id, endedAt: null } })
  for (const side of ['old', 'new'] as const) {
    const token = makeToken(change.id, change.expiresAt, emailChangeTokenScope(change, side))
    valued(await confirmOrRefuseEmailChange({ token, action: 'confirm' }))
  }
  return { ...member, email }
}
