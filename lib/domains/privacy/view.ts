import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** A cookie as the privacy page describes it. `name` is the one in the code; browsers show it with a prefix. */
export type KnownCookie = { name: string; purpose: string; lasts: string }

/** Every cookie that the site sets. There are no third-party cookies. */
export const cookies = perLanguage((): readonly KnownCookie[] => [
  {
    name: 'session',
    purpose: t('Keeps you signed in. It names your session and holds nothing else.'),
    lasts: t('90 days from your last visit'),
  },
  {
    name: 'browser',
    purpose: t(
      'A random number. It brings back what you typed when a form couldn’t be accepted, and the codes in our emails work only with it.',
    ),
    lasts: t('one year'),
  },
  {
    name: 'code',
    purpose: t('Keeps the field for your code on an event’s page, after you’ve sent its RSVP form.'),
    lasts: t('10 minutes'),
  },
  {
    name: 'known',
    purpose: t(
      'Marks a browser that has signed in with an email address, without naming the address, so no one can lock you out by requesting your sign-in emails.',
    ),
    lasts: t('one year'),
  },
  {
    name: 'provider',
    purpose: t(
      'Used while you sign in with another account, to match its answer to you and bring you back to your page.',
    ),
    lasts: t('15 minutes'),
  },
  {
    name: 'guest',
    purpose: t('Keeps you on a board as the same guest. One for each board you join without an account.'),
    lasts: t('30 days'),
  },
  {
    name: 'seat',
    purpose: t(
      'Remembers the invitation that you saved a seat with, to show your seat and fill in your name on the board. One for each event. “Not you?” deletes it.',
    ),
    lasts: t('until a week after the event'),
  },
  {
    name: 'rsvp',
    purpose: t(
      'Remembers whose link you opened, so that you’re the same guest on every device. One for each event. “I’m someone else” deletes it.',
    ),
    lasts: t('until 30 days after the event'),
  },
  {
    name: 'theme',
    purpose: t('Remembers your choice of light or dark colors. It’s only there once you choose.'),
    lasts: t('one year'),
  },
])
