import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** The privacy page shows `what`. A test compares `columns` with the database, so that no new column is forgotten. */
export type StoredData = { what: string; columns: readonly string[] }

/**
 * The data that is stored until a person is deleted, in the order of the privacy page. A column is written
 * `Table.column`, or `Table.*` for a whole SQL table.
 */
export const storedUntilDeletion = perLanguage((): readonly StoredData[] => [
  {
    what: t('Your email address, your name, and your time zone if you chose one.'),
    columns: ['Person.email', 'Person.name', 'Person.timeZone'],
  },
  {
    what: t('When you became a member, whether you’re an organizer, and whether you’ve ever signed in.'),
    columns: ['Person.createdAt', 'Person.role', 'Person.hasSignedIn'],
  },
  {
    what: t('Whether members can find you in the search.'),
    columns: ['Person.findable', 'SearchItem.*'],
  },
  { what: t('Whether you asked us to show your name at future events too.'), columns: ['Person.alwaysNamed'] },
  { what: t('Whether you want reminders and thank-yous.'), columns: ['Person.wantsReminders'] },
  { what: t('How often you replaced the address of your own calendar.'), columns: ['Person.calendarGeneration'] },
  {
    what: t('Whether and when an organizer blocked you, and whether one hid your name.'),
    columns: ['Person.removedAt', 'Person.nameHidden'],
  },
  { what: t('The tags that organizers gave you, such as “speaker”.'), columns: ['Person.tags'] },
  {
    what: t(
      'Your RSVPs: for which events, when you made them, how you join, how many people you bring, your answers to questions, topics that wait for your RSVP’s approval, whether the event’s page names you, your place on a waitlist, when you canceled, which reminders we sent, when you said you’re still coming, when you were checked in and under which name, which guest on the board used the same browser, your rating of the event and your comment, when you answered in your calendar, and your browser’s time zone.',
    ),
    columns: ['Rsvp.*'],
  },
  {
    what: t(
      'If you came to an event without an RSVP or email address: the name you gave, and when. Organizers can delete it on the event’s check-in page.',
    ),
    columns: ['WalkIn.*'],
  },
  { what: t('If an organizer imported your RSVP: where their list is from.'), columns: ['Rsvp.importedFrom'] },
  { what: t('The series you’re counted in for by default, and since when.'), columns: ['SeriesRegular.*'] },
  {
    what: t(
      'When you saved your answers. If you’re counted in by default, each event of the series shows your latest answers until you save new ones.',
    ),
    columns: ['Rsvp.answeredAt'],
  },
  {
    what: t(
      'Since when you have each seat. If you’re counted in by default and your seat stays empty twice in a row while people wait, we stop saving you one, and email you.',
    ),
    columns: ['Rsvp.statusSince'],
  },
  {
    what: t(
      'The series you were counted in for when you unsubscribed, so that you can undo it. We keep this as long as your subscription.',
    ),
    columns: ['Subscription.wasRegularOf'],
  },
  {
    what: t(
      'The series whose emails you stopped, since when, and whether you were counted in by default. Without an account, we keep this as long as your subscription.',
    ),
    columns: ['StoppedSeries.*'],
  },
  {
    what: t('The events and series that you organize, and the calendar invites that we sent you for them.'),
    columns: ['Owner.*', 'OrganizerInvite.*'],
  },
  {
    what: t(
      'The access tokens you created as an organizer: their names, when you created them, and when they were last used.',
    ),
    columns: ['AccessToken.*'],
  },
  {
    what: t('Which versions of notes and library pages you saved, and when. Only their editors see that.'),
    columns: ['TextVersion.*'],
  },
  {
    what: t('Your roles at events, such as moderator or host, and whether the event’s page names you.'),
    columns: ['EventModerator.*', 'EventRole.*'],
  },
  {
    what: t('Which of the talks you offered an organizer added to an event’s page, under “With”.'),
    columns: ['Person.withOfferIds'],
  },
  {
    what: t(
      'For each board: the name you joined with, when you joined, when you were last there, whether you opened it, took part or moderated, and whether and when you were removed.',
    ),
    columns: [
      ...['name', 'joinedAt', 'seenAt', 'listed', 'attended', 'attendedEarly', 'moderates', 'removedAt', 'hidden'].map(
        (column) => `Participant.${column}`,
      ),
    ],
  },
  {
    what: t(
      'For each board: whether you were let in to its private notes or turned down, and whether you had a seat or a role.',
    ),
    columns: ['Participant.letIn', 'Participant.turnedDown', 'Participant.belonged'],
  },
  {
    what: t(
      'Which table you chose, whether your hand is up, how often it was your turn to speak, whether you were done voting, and how you rated the event.',
    ),
    columns: ['table', 'handAt', 'spoke', 'done', 'rating'].map((column) => `Participant.${column}`),
  },
  {
    what: t('The topics you proposed and the notes you wrote, with the time, and the actions you took on.'),
    columns: ['Topic.*', 'Line.*'],
  },
  {
    what: t('If you took part by the link in an email: which browser wrote what, and whether you chose another name.'),
    columns: ['Participant.writtenIn', 'Participant.hasBoardName'],
  },
  {
    what: t('Your votes and thumbs.'),
    columns: ['Vote.*', 'MergedVote.*', 'Thumb.*', 'Participant.votesMoved', 'Participant.hadCanceled'],
  },
  {
    what: t(
      'The links you suggested for the library, with what you wrote about them, until an organizer decides. Only organizers see who suggested one.',
    ),
    columns: ['Suggestion.*'],
  },
  {
    what: t('A record of what you did on each board, and when. It has numbers, but no names or text.'),
    columns: ['BoardCommand.*', 'BoardAct.*'],
  },
])

/** What stays after a person is deleted. `tables` are those that still hold their id or a hash of their address. */
export const afterDeletion = perLanguage((): readonly { what: string; tables?: readonly string[] }[] => [
  {
    what: t(
      'On boards: your topics, notes, and votes, and that someone took part, without your name. You can choose to delete the text of your topics and notes, too. Anonymous topics stay as they are, without an author.',
    ),
  },
  {
    what: t(
      'In meeting notes: your name where someone typed it, except in brackets after an action. If you choose to delete your texts, they leave the notes too, unless an editor put them in other words. Ask the organizers to remove the rest. The notes keep codes made from what left them, to keep it out.',
    ),
  },
  {
    what: t(
      'What organizers themselves wrote about you under “With” on an event’s page. Ask them to remove it. A row that was made from your offer of a talk is deleted with you.',
    ),
  },
  { what: t('Resources that you suggested and an organizer added to the library. They don’t say who suggested them.') },
  {
    what: t(
      'The last 100 versions of notes and library pages, for their editors. They no longer say that you saved them.',
    ),
  },
  { what: t('Reports you sent under the code of conduct, without your email address, for as long as listed above.') },
  {
    what: t(
      'In the organizers’ log, for as long as listed above: what was done about your account, such as a check-in or its deletion. It has a number there, not a name.',
    ),
    tables: ['AuditEntry'],
  },
  {
    what: t(
      'Messages about your RSVPs to programs that organizers have connected, with the same number, for as long as listed above. Those programs may keep their own copies.',
    ),
    tables: ['WebhookDelivery'],
  },
  {
    what: t(
      'A code made from your email address, for as long as listed above. We use it to keep you out of imports. If you join again, organizers can add you from their lists. If you were blocked, the code also keeps your address blocked, until an organizer lifts that.',
    ),
  },
  {
    what: t(
      'If you unsubscribed, or were blocked as a subscriber: when, and a code made from your email address. We use it only to keep you unsubscribed, and delete it if you sign up again.',
    ),
    tables: ['OptOut'],
  },
])
