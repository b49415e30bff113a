import { visitor } from '../../auth/actor.ts'
import { makeToken } from '../../auth/token.ts'
import { db } from '../../db/client.ts'
import { env } from '../../env.ts'
import type { MailTemplates } from '../../mail/kinds.ts'
import { isolate, layMail } from '../../mail/layout.ts'
import { paths } from '../../paths.ts'
import { requestDays, requestExpiry } from '../../people/subscriptions/rules.ts'
import { getSite } from '../../site/queries.ts'
import { notesBlocks } from '../mail-thanks.ts'
import { readMeeting } from '../store.ts'
import { notesRequestScope } from './rules.ts'
import { findRequest, untakeRequests } from './store.ts'

/** The emails to someone who asks for an event's notes: the link to confirm, then the notes. */
export const notesRequestMails: Pick<MailTemplates, 'notes-request' | 'notes-sent'> = {
  'notes-request': async ({ requestId }) => {
    const request = await findRequest(db(), requestId)
    if (request?.event.status !== 'published') return null
    const site = await getSite(visitor)
    const title = isolate(request.event.title)
    const token = makeToken(request.id, requestExpiry(request.createdAt), notesRequestScope(request))
    const also = request.subscribe ? ', and invitations to future events' : ''
    return layMail(
      `Confirm to get the notes: ${title}`,
      site,
      [
        { text: `Would you like an email with the notes from ${title}${also}?` },
        { link: { label: 'Review and confirm', url: env().siteUrl + paths.notesRequest(token) } },
        { small: `This link works for ${requestDays} days. Not you? Ignore this email, and nothing happens.` },
      ],
      'You got this email because someone entered your email address on our site.',
    )
  },
  'notes-sent': async ({ requestId }) => {
    const request = await findRequest(db(), requestId)
    if (!request) return null
    const { event } = request
    const notes = (await readMeeting(db(), { id: event.id }))?.notes
    if (notes?.status !== 'published' || event.status !== 'published') {
      await untakeRequests(db(), request)
      return null
    }
    const site = await getSite(visitor)
    return layMail(
      `Notes: ${isolate(event.title)}`,
      site,
      [{ text: 'Here are the notes you asked for.' }, ...(await notesBlocks(event, notes, site.hourCycle))],
      'You got this email because you asked for these notes.',
    )
  },
}
