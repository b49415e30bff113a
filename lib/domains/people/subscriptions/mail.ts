import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import {
  importedListFooter,
  importRequestDays,
  subscribeRequestTokenScope,
  subscriptionRequestExpiry,
} from './rules.ts'
import { findActiveSubscriptionId, findSubscriptionRequest, hasUnsubscribed } from './store.ts'

export const subscriptionMails: Pick<MailTemplates, 'subscribe-request' | 'subscriber-asked'> = {
  'subscriber-asked': async ({ requestId, source, message }, to) => {
    const request = await findSubscriptionRequest(db(), requestId)
    if (!request || (await findActiveSubscriptionId(db(), to)) || (await hasUnsubscribed(db(), to))) return null

    // The email may have waited for days, and its link must work for as long as it says.
    const createdAt = new Date()
    await db().subscriptionRequest.updateMany({ where: { id: requestId }, data: { createdAt } })

    const site = await getSite()
    const token = makeToken(
      request.id,
      subscriptionRequestExpiry(createdAt, importRequestDays),
      subscribeRequestTokenScope(request),
    )
    return renderMail(
      t('Want invitations from {community}?', { community: isolateBidi(site.name) }),
      site,
      [
        ...message.split(/\n+/).map((text) => ({ text })),
        { link: { label: t('Review and confirm'), url: env().siteUrl + paths.subscribeLink(token) } },
        {
          small: t('This link works for {days} days. Not interested? Ignore this email, and nothing happens.', {
            days: importRequestDays,
          }),
        },
      ],
      importedListFooter(source),
    )
  },
  'subscribe-request': async ({ requestId }) => {
    const request = await findSubscriptionRequest(db(), requestId)
    if (!request) return null
    const site = await getSite()
    const token = makeToken(
      request.id,
      subscriptionRequestExpiry(request.createdAt),
      subscribeRequestTokenScope(request),
    )
    return renderMail(
      t('Confirm your subscription to {community}', { community: isolateBidi(site.name) }),
      site,
      [
        {
          text: t('Would you like invitations from {community}, and sometimes news?', {
            community: isolateBidi(site.name),
          }),
        },
        { link: { label: t('Review and confirm'), url: env().siteUrl + paths.subscribeLink(token) } },
        { small: t('This link works for 7 days. Not you? Ignore this email, and nothing happens.') },
      ],
      t('You got this email because someone entered your email address on our site.'),
    )
  },
}
