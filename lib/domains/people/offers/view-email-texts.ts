import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { isTalkRequestForm, type OfferKind } from './view-forms.ts'

const textsByKind = perLanguage(() => ({
  volunteer: {
    confirmSubject: t('Confirm your offer to volunteer'),
    confirm: t('Confirm to send your offer to volunteer. We read it once you do.'),
    arrivedSubject: t('Someone offered to volunteer'),
    arrived: t('Someone offered to volunteer. Read what they wrote and answer on the site.'),
    answerSubject: t('Answer to your offer to volunteer'),
    answer: t('An organizer answered your offer to volunteer:'),
    messageSubject: t('About your offer to volunteer'),
    message: t('An organizer wrote to you about your offer to volunteer:'),
    footer: t('You got this email because you offered to volunteer.'),
  },
  speaker: {
    confirmSubject: t('Confirm your offer to speak'),
    confirm: t('Confirm to send your offer to speak. We read it once you do.'),
    arrivedSubject: t('Someone offered to speak'),
    arrived: t('Someone offered to speak. Read what they wrote and answer on the site.'),
    answerSubject: t('Answer to your offer to speak'),
    answer: t('An organizer answered your offer to speak:'),
    messageSubject: t('About your offer to speak'),
    message: t('An organizer wrote to you about your offer to speak:'),
    footer: t('You got this email because you offered to speak.'),
  },
  host: {
    confirmSubject: t('Confirm your offer to lend a room'),
    confirm: t('Confirm to send your offer to lend a room. We read it once you do.'),
    arrivedSubject: t('Someone offered to lend a room'),
    arrived: t('Someone offered to lend a room. Read what they wrote and answer on the site.'),
    answerSubject: t('Answer to your offer to lend a room'),
    answer: t('An organizer answered your offer to lend a room:'),
    messageSubject: t('About your offer to lend a room'),
    message: t('An organizer wrote to you about your offer to lend a room:'),
    footer: t('You got this email because you offered to lend a room.'),
  },
  learn: {
    confirmSubject: t('Confirm your request for a talk'),
    confirm: t('Confirm to send your request for a talk. We read it once you do.'),
    arrivedSubject: t('Someone asked for a talk'),
    arrived: t('Someone asked for a talk. Read what they wrote and answer on the site.'),
    answerSubject: t('Answer to your request for a talk'),
    answer: t('An organizer answered your request for a talk:'),
    messageSubject: t('About your request for a talk'),
    message: t('An organizer wrote to you about your request for a talk:'),
    footer: t('You got this email because you asked for a talk.'),
  },
}))

export function offerEmailTextsOf({ kind, answers }: { kind: string; answers: unknown }) {
  return textsByKind()[isTalkRequestForm(kind, answers as { side?: unknown }) ? 'learn' : (kind as OfferKind)]
}
