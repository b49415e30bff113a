import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { makeToken } from '#lib/auth/token'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { offerConfirmationExpiryOf, offerTokenScope } from './rules.ts'
import { countNewOffers, findOffer, findOfferMessage } from './store.ts'
import { offerEmailTextsOf } from './view-email-texts.ts'

export const offerMails: Pick<MailTemplates, 'offer-request' | 'offer-arrived' | 'offer-answered' | 'offer-email'> = {
  // This email quotes nothing from the form, because a stranger may have entered someone else's address.
  'offer-request': async ({ offerId }) => {
    const offer = await findOffer(offerId)
    if (!offer || offer.confirmedAt) return null
    const site = await getSite()
    const token = makeToken(offer.id, offerConfirmationExpiryOf(offer.createdAt), offerTokenScope(offer))
    const texts = offerEmailTextsOf(offer)
    return renderMail(
      withLabel(texts.confirmSubject, isolateBidi(site.name)),
      site,
      [
        { text: texts.confirm },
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
    const site = await getSite()
    if (waiting > 1 || offer.state !== 'new')
      return renderMail(
        t('{count, plural, one {New offer} other {# new offers}}', { count: waiting }),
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
    const texts = offerEmailTextsOf(offer)
    return renderMail(
      texts.arrivedSubject,
      site,
      [
        { text: texts.arrived },
        { link: { label: t('Read and answer'), url: env().siteUrl + paths.organizeOffer(offer.id) } },
      ],
      organizerFooter(),
    )
  },
  'offer-answered': async ({ offerId }) => {
    const offer = await findOffer(offerId)
    if (!offer?.answer) return null
    const texts = offerEmailTextsOf(offer)
    return renderMail(
      texts.answerSubject,
      await getSite(),
      [{ text: texts.answer }, { text: offer.answer }],
      texts.footer,
    )
  },
  'offer-email': async ({ messageId }) => {
    const message = await findOfferMessage(messageId)
    if (!message) return null
    const texts = offerEmailTextsOf(message.offer)
    return renderMail(
      texts.messageSubject,
      await getSite(),
      [{ text: texts.message }, { text: message.text }],
      texts.footer,
    )
  },
}
