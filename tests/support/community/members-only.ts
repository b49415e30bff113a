import { createSite, saveAccessSettings } from '#domains/site/store'
import { db } from '#lib/db/client'

/** Makes the site one for members only. Other servers, if there are any, are not waited for. */
export async function closeSite(memberDomains: string[] = []): Promise<void> {
  await createSite(db(), { name: 'Systems Club', stage: 'ready' })
  await saveAccessSettings(db(), { access: 'members', memberDomains })
}
