import { t } from '#lib/translation/t'

/** For each role, the texts of the dialog that declines a volunteer or removes a holder. */
export const roleRemovalTexts = (name: string) => ({
  moderator: {
    decline: { question: t('Decline {name} as a moderator?', { name }), yes: t('Decline moderator') },
    remove: { question: t('Remove {name} as a moderator?', { name }), yes: t('Remove moderator') },
    emailNotice: t('We’ll email them that they don’t need to moderate.'),
  },
  'note-taker': {
    decline: { question: t('Decline {name} as a note-taker?', { name }), yes: t('Decline note-taker') },
    remove: { question: t('Remove {name} as a note-taker?', { name }), yes: t('Remove note-taker') },
    emailNotice: t('We’ll email them that they don’t need to take notes.'),
  },
  host: {
    decline: { question: t('Decline {name} as a host?', { name }), yes: t('Decline host') },
    remove: { question: t('Remove {name} as a host?', { name }), yes: t('Remove host') },
    emailNotice: t('We’ll email them that they don’t need to host.'),
  },
  speaker: {
    decline: { question: t('Decline {name} as a speaker?', { name }), yes: t('Decline speaker') },
    remove: { question: t('Remove {name} as a speaker?', { name }), yes: t('Remove speaker') },
    emailNotice: t('We’ll email them that they don’t need to speak.'),
  },
})
