import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

export const notesHiddenCheckbox = perLanguage(
  () => ({ name: 'notesHidden', label: t('Only people who took part can read the board’s notes') }) as const,
)

/** Who reads private notes. */
export function notesHiddenHintOf(membersOnly: boolean): string {
  return membersOnly
    ? t(
        'That’s everyone who is checked in, or joins the board during the event. Unless you limit who can join, any member can.',
      )
    : t(
        'They also need a seat, a check-in, a role, or the link under Share. Anyone who reads the notes can let others in.',
      )
}

/** What turning on the Chatham House Rule does to an event that has notes. */
export const namesLeaveNotesText = (): string =>
  t('Saved notes lose the names beside actions, and won’t get them back if you turn this off.')

export const chathamHouseCheckbox = perLanguage(
  () =>
    ({
      name: 'chathamHouse',
      label: t('Chatham House Rule'),
      hint: t('No one sees who proposed, wrote, or voted for what.'),
    }) as const,
)

export const boardCheckboxes = perLanguage(
  () =>
    [
      {
        name: 'realThumbs',
        label: t('We use real thumbs'),
        hint: t('No one votes on a screen. The moderator presses More time or Next topic.'),
      },
      notesHiddenCheckbox(),
      chathamHouseCheckbox(),
      {
        name: 'votesHidden',
        label: t('Hide vote counts until voting ends'),
        hint: t('Before the event, everyone can see them.'),
      },
      { name: 'earlyVoting', label: t('People can vote before the event') },
      {
        name: 'topicsHidden',
        label: t('Hide other people’s topics until voting starts'),
        hint: t('People write on their own first. This turns off voting before the event.'),
      },
      {
        name: 'authorsHidden',
        label: t('Hide who proposed a topic until voting ends'),
        hint: t('Under the Chatham House Rule, it stays hidden.'),
      },
      { name: 'stacking', label: t('People can put several votes on one topic') },
      { name: 'selfVotes', label: t('People can vote for their own topic') },
      {
        name: 'votesNamed',
        label: t('Show who voted for what'),
        hint: t('People on the board see it as soon as vote counts show. Never under the Chatham House Rule.'),
      },
    ] as const,
)
