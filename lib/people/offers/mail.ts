import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { env } from '#lib/env'
import type { MailTemplates } from '#lib/mail/payload-and-template-types'
import { isolateBidi, organizerFooter, renderMail } from '#lib/mail/render-html-and-text'
import { paths } from '#lib/paths'
import { getSite } from '#lib/site/queries'
import { t } from '#lib/translation/t'
import { offerConfirmationExpiryOf, offerTokenScope } from './rules.ts'
import { countNewOffers, findOffer, findOfferMessage } from './store.ts'
import { type OfferForm, type OfferKind, offerFormFor } from './view-forms.ts'

const formOf = ({ kind, answers }: { kind: string; answers: unknown }): OfferForm =>
  offerFormFor(kind as OfferKind, answers as Record<string, string>)

export const offerMails: Pick<MailTemplates, 'offer-request' | 'offer-arrived' | 'offer-answered' | 'offer-email'> = {
  // This email quotes nothing from the form, because a stranger may have entered someone else's address.
  'offer-request': async ({ offerId }) => {
    const offer = await findOffer(offerId)
    if (!offer || offer.confirmedAt) return null
    const site = await getSite(visitor)
    const token = makeToken(offer.id, offerConfirmationExpiryOf(offer.createdAt), offerTokenScope(offer))
    return renderMail(
      `Confirm your ${formOf(offer).noun}: ${isolateBidi(site.name)}`,
      site,
      [
        { text: `Confirm to send your ${formOf(offer).noun}. We read it once you do.` },
        { link: { label: t('Review and confirm'), url: env().siteUrl + paths.offer(token) } },
        { small: t('This link works for 7 days. Not you? Ignore this email, and nothing happens.') },
      ],
      t('You got this email because someone entered your email address on our site.'),
    )
  },
  'offer-arrived': async ({ offerId }) => {
    const offer = await findOffer(offerId)
    // Count later offers too, because the rate limit may have dropped their emails (see `notifyOrganizers`).
    const waiting = offer?.confirmedAt ? await countNewOffers(offer.confirmedAt) : 0
    if (!offer || waiting === 0) return null
    const site = await getSite(visitor)
    if (waiting > 1 || offer.state !== 'new')
      return renderMail(
        waiting === 1 ? t('New offer') : `${waiting} new offers`,
        site,
        [
          {
            text:
              waiting === 1 ? t('A new offer is waiting for an answer.') : t('New offers are waiting for an answer.'),
          },
          { link: { label: t('Read and answer'), url: env().siteUrl + paths.organizeOffers() } },
        ],
        organizerFooter(),
      )
    return renderMail(
      `Someone ${formOf(offer).verb}`,
      site,
      [
        { text: `Someone ${formOf(offer).verb}. Read what they wrote and answer on the site.` },
        { link: { label: t('Read and answer'), url: env().siteUrl + paths.organizeOffer(offer.id) } },
      ],
      organizerFooter(),
    )
  },
  'offer-answered': async ({ offerId }) => {
    const offer = await findOffer(offerId)
    if (!offer?.answer) return null
    const { noun, verb } = formOf(offer)
    return renderMail(
      `Answer to your ${noun}`,
      await getSite(visitor),
      [{ text: `An organizer answered your ${noun}:` }, { text: offer.answer }],
      `You got this email because you ${verb}.`,
    )
  },
  'offer-email': async ({ messageId }) => {
    const message = await findOfferMessage(messageId)
    if (!message) return null
    const { noun, verb } = formOf(message.offer)
    return renderMail(
      `About your ${noun}`,
      await getSite(visitor),
      [{ text: `An organizer wrote to you about your ${noun}:` }, { text: message.text }],
      `You got this email because you ${verb}.`,
    )
  },
}
