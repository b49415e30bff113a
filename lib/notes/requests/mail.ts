import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import type { MailTemplates } from '#lib/mail/kinds'
import { isolateBidi, renderMail } from '#lib/mail/layout'
import { notesMailBlocks } from '#lib/notes/mail-thanks'
import { readMeeting } from '#lib/notes/store'
import { paths } from '#lib/paths'
import { confirmationDays, requestExpiry } from '#lib/people/subscriptions/rules'
import { getSite } from '#lib/site/queries'
import { notesRequestScope } from './rules.ts'
import { findRequest, markRequestsUnsent } from './store.ts'

/** The emails to someone who asks for an event's notes: the link to confirm, then the notes. */
export const notesRequestMails: Pick<MailTemplates, 'notes-request' | 'notes-sent'> = {
  'notes-request': async ({ requestId }) => {
    const request = await findRequest(db(), requestId)
    if (request?.event.status !== 'published') return null
    const site = await getSite(visitor)
    const title = isolateBidi(request.event.title)
    const token = makeToken(request.id, requestExpiry(request.createdAt), notesRequestScope(request))
    const also = request.subscribe ? ', and invitations to future events' : ''
    return renderMail(
      `Confirm to get the notes: ${title}`,
      site,
      [
        { text: `Would you like an email with the notes from ${title}${also}?` },
        { link: { label: 'Review and confirm', url: env().siteUrl + paths.notesRequest(token) } },
        { small: `This link works for ${confirmationDays} days. Not you? Ignore this email, and nothing happens.` },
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
      await markRequestsUnsent(db(), request)
      return null
    }
    const site = await getSite(visitor)
    return renderMail(
      `Notes: ${isolateBidi(event.title)}`,
      site,
      [{ text: 'Here are the notes you asked for.' }, ...(await notesMailBlocks(event, notes, site.hourCycle))],
      'You got this email because you asked for these notes.',
    )
  },
}
