import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import type { EventRole } from './rules.ts'

type MailTexts = { subject: string; text: string }

type RoleTexts = {
  name: string
  assigned: MailTexts
  removed: MailTexts
  claimedSubject: string
  returnedSubject: string
}

export const roleMailTexts = perLanguage(
  (): Record<EventRole, RoleTexts> => ({
    moderator: {
      name: tIn('role', 'moderator'),
      assigned: { subject: t('You’re moderating'), text: t('An organizer asked you to moderate at this event.') },
      removed: {
        subject: t('You don’t need to moderate'),
        text: t(
          'An organizer made other plans, so you don’t need to moderate at this event. Thanks for offering to help!',
        ),
      },
      claimedSubject: t('Someone wants to moderate'),
      returnedSubject: t('Your moderator can’t make it'),
    },
    'note-taker': {
      name: tIn('role', 'note-taker'),
      assigned: { subject: t('You’re taking notes'), text: t('An organizer asked you to take notes at this event.') },
      removed: {
        subject: t('You don’t need to take notes'),
        text: t(
          'An organizer made other plans, so you don’t need to take notes at this event. Thanks for offering to help!',
        ),
      },
      claimedSubject: t('You have a note-taker'),
      returnedSubject: t('Your note-taker can’t make it'),
    },
    host: {
      name: tIn('role', 'host'),
      assigned: { subject: t('You’re hosting'), text: t('You’re hosting this event, so you can check guests in.') },
      removed: {
        subject: t('You don’t need to host'),
        text: t('An organizer made other plans, so you don’t need to host at this event. Thanks for offering to help!'),
      },
      claimedSubject: t('You have a host'),
      returnedSubject: t('Your host can’t make it'),
    },
    speaker: {
      name: tIn('role', 'speaker'),
      assigned: { subject: t('You’re speaking'), text: t('An organizer asked you to speak at this event.') },
      removed: {
        subject: t('You don’t need to speak'),
        text: t(
          'An organizer made other plans, so you don’t need to speak at this event. Thanks for offering to help!',
        ),
      },
      claimedSubject: t('You have a speaker'),
      returnedSubject: t('Your speaker can’t make it'),
    },
  }),
)
