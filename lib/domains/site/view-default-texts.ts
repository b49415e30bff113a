import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const aboutTextWith = (opening: string) =>
  `${opening}\n\n${t('You don’t have to be an expert, and you don’t have to speak.')}`

/** The default texts of a new community, in Markdown. */
export const defaultSiteTexts = perLanguage(() => ({
  about: aboutTextWith(
    t('We meet to talk about what’s on our minds. There’s no agenda: you bring the topics, and the room chooses.'),
  ),
  format: [
    t('We use the [Lean Coffee](https://leancoffee.org/) format. No one prepares an agenda. The room makes one.'),
    '',
    `1. ${t('**Propose.** Put a topic on the event’s board, before the event or once it starts. A question is enough.')}`,
    `2. ${t('**Vote.** Spend your votes on what you want to hear about.')}`,
    `3. ${t('**Discuss.** The topic with the most votes goes first. A moderator keeps time, and every topic gets the same amount.')}`,
    `4. ${t('**Another sip?** When time is up, we vote with our thumbs: a little longer, or the next topic.')}`,
    '',
    t('The notes say what we talked about, and list the topics we didn’t get to.'),
  ].join('\n'),
  problems: '',
  credits: '',
  call: '',
  conduct: '',
  privacy: '',
  imprint: '',
}))

/** The wordings that a stored text has if no one has edited it. Sites from 0.7.0 or earlier began with another About. */
export function uneditedWordingsOf(key: keyof ReturnType<typeof defaultSiteTexts>): string[] {
  const current = defaultSiteTexts()[key]
  if (key !== 'about') return [current]

  return [
    current,
    aboutTextWith(
      t(
        'We meet to talk about what’s on our minds. There’s no agenda, and there are no talks: you bring the topics, and the room chooses.',
      ),
    ),
  ]
}
