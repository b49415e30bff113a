import { perLanguage } from '#lib/language'
import { type FailureKind, fail, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Every reason for which a board refuses a command. Codes are stable; texts may change. */
export const refusalMessages = perLanguage(
  () =>
    ({
      'not-admitted': ['forbidden', t('Join this board first. Then you can take part.')],
      'join-first': [
        'conflict',
        t('Join the board first, then propose your anonymous topic. Doing both at once would show that it’s yours.'),
      ],
      'removed-from-board': ['forbidden', t('A moderator removed you from this board. You can still follow along.')],
      'did-not-take-part': ['forbidden', t('This event is over. Only people who took part can do that.')],
      onlooker: ['forbidden', t('Only people who can read this board’s notes can do that.')],
      'turned-down': [
        'conflict',
        t('This person was turned down. A moderator can let them in from the list of people.'),
      ],
      'board-locked': [
        'forbidden',
        t('The moderator locked this board, so no one new can join. You can still follow along.'),
      ],
      'rsvps-only': ['forbidden', t('Only people with a seat can join this board. RSVP first.')],
      'not-approved': ['forbidden', t('You need an approved RSVP to add topics.')],
      'wrong-code': ['forbidden', t('That code doesn’t work here. Check it, or ask the moderator.')],
      'code-needed': ['forbidden', t('You need a code to join this board. Ask the moderator for it.')],
      'guests-not-allowed': ['forbidden', t('Only members can join this board. Sign in first.')],
      'sign-in-needed': ['forbidden', t('Your link isn’t enough to join this board here. Sign in first.')],
      'too-many-guests': ['conflict', t('This board can’t take more guests. Sign in to join.')],
      'not-moderator': ['forbidden', t('Only a moderator can do that.')],
      'not-yours': ['forbidden', t('Only the person who wrote this can change it.')],
      'not-yourself': ['conflict', t('You can’t remove yourself. Ask another moderator.')],
      'guests-do-not-moderate': ['conflict', t('Guests can’t moderate. Ask them to sign in first.')],
      'not-running': ['conflict', t('The event hasn’t started yet.')],
      'moderator-is-here': ['conflict', t('A moderator was here less than a minute ago. Ask them, or wait a minute.')],
      'not-for-deputies': ['forbidden', t('Acting moderators can’t choose other moderators, or reopen the board.')],
      'name-hidden': ['conflict', t('A moderator has hidden your name. Ask them to restore it, then change it.')],
      'stays-private': [
        'forbidden',
        t('Acting moderators can’t make this event less private. Ask an organizer or one of its moderators.'),
      ],
      'guests-only': ['conflict', t('You’re signed in. Change your name in your settings.')],
      'deputy-gone': ['conflict', t('Someone else is moderating now.')],
      'moderates-already': ['conflict', t('They’re already a moderator on this board.')],
      'does-not-moderate': ['conflict', t('No one made them a moderator on this board.')],
      'not-removed': ['conflict', t('No one removed them from this board.')],
      'locked-already': ['conflict', t('Someone else just did that.')],
      'not-the-last-act': ['conflict', t('Something else has happened since. You can only undo the last change.')],
      'changed-since': ['conflict', t('The board has changed since, so you can’t undo this anymore.')],
      'board-closed': ['conflict', t('This board is closed. You can’t change it anymore.')],
      'event-over': ['conflict', t('This event is over. You can still read the board.')],
      'id-taken': ['conflict', t('Someone else already uses this ID. Reload the page and try again.')],
      'not-a-guest': ['conflict', t('This guest has already joined as another member.')],

      'no-such-topic': ['not-found', t('This topic is no longer on the board.')],
      'no-such-earlier-topic': ['not-found', t('This topic from an earlier event is no longer available.')],
      'dropped-by-another': ['conflict', t('Someone else dropped this topic.')],
      'taken-already': ['conflict', t('Someone else already brought this topic back.')],
      'no-such-line': ['not-found', t('This note is no longer on the board.')],
      'no-such-participant': ['not-found', t('This person is no longer on the board.')],
      'too-many-topics': [
        'conflict',
        t('You’ve reached your limit. Guests can propose 10 topics, members 30, and moderators 300.'),
      ],
      'too-many-lines': [
        'conflict',
        t('You’ve reached your limit. Guests can add 100 notes, members 300, and moderators 1,200.'),
      ],
      'board-full': ['conflict', t('This board is full. A moderator can make room by removing topics.')],
      'full-for-guests': [
        'conflict',
        t('This board can’t take more from guests. Sign in to continue, or ask a moderator to make room.'),
      ],
      'not-proposing': ['conflict', t('You can’t propose topics right now.')],
      'topic-not-open': ['conflict', t('This topic isn’t waiting to be discussed anymore, so you can’t do that.')],

      'introduced-already': ['conflict', t('Someone has already offered to introduce this topic.')],
      'not-readable-yet': [
        'conflict',
        t('Topics are hidden until voting starts. You can offer to introduce them then.'),
      ],
      'not-introduced': ['conflict', t('No one has offered to introduce this topic.')],

      'hidden-by-moderator': ['conflict', t('A moderator hid this, so you can’t change it.')],
      'in-saved-notes': ['conflict', t('The event’s notes already have this. Ask an organizer to change it there.')],
      'in-the-notes': [
        'conflict',
        t('The notes are already out, so you can’t change this. You can still take it back.'),
      ],

      'not-parked': ['conflict', t('This topic isn’t parked.')],
      'not-finished': ['conflict', t('This topic isn’t marked as discussed.')],
      'has-notes': ['conflict', t('Others have added notes to this topic, so you can’t withdraw it.')],
      'nothing-to-start-over': ['conflict', t('The discussion hasn’t started, so there’s no need to start over.')],
      'started-over': ['conflict', t('You wrote this before the board started over.')],
      'too-late-to-start-over': ['conflict', t('It’s too late to start over. People may already be meeting.')],
      'notes-published': ['conflict', t('The notes are published. An organizer needs to unpublish them first.')],
      'not-closed': ['conflict', t('You can do that once the board is closed.')],
      'rating-over': ['conflict', t('The board closed more than a week ago, so you can’t rate the event anymore.')],
      'closing-round-over': ['conflict', t('The board closed more than a day ago, so the closing round is over.')],
      'not-discussed': ['conflict', t('This topic wasn’t discussed, so it can’t have a takeaway.')],
      'did-not-stay': ['conflict', t('You can only carry over or drop topics that weren’t discussed.')],
      'dropped-already': ['conflict', t('There’s nothing left to drop.')],
      'carried-already': ['conflict', t('There’s nothing left to carry over.')],

      'not-merged': ['conflict', t('This topic isn’t merged with another one.')],
      'holds-others': ['conflict', t('Other topics are merged into this one. Merge the other way around.')],
      'same-topic': ['conflict', t('You can’t merge a topic with itself.')],

      'own-topic': ['conflict', t('You can’t vote for your own topic on this board.')],
      'votes-cast': ['conflict', t('People have already voted. Press “Reset votes” first, then change this.')],
      'votes-spent': [
        'conflict',
        t('Someone has used more votes than that. Press “Reset votes” first, then lower the limit.'),
      ],
      'too-many-paper-votes': ['conflict', t('That’s more votes than these people have. Count again, or add people.')],
      'not-choosing': ['conflict', t('This timer is for proposing and voting. Topics have their own.')],
      'no-clock': ['conflict', t('No timer is running.')],
      'not-voting': ['conflict', t('Voting isn’t open right now.')],
      'no-votes-left': ['conflict', t('You’re out of votes. Take one back to use it here.')],
      'votes-moved': ['conflict', t('Your votes moved to your RSVP. To change them here, press “I have a seat”.')],
      'already-voted': ['conflict', t('You’ve already voted for this topic.')],
      'no-such-vote': ['conflict', t('You have no vote on this topic to take back.')],

      'no-such-table': ['not-found', t('There’s no table with that number anymore. Choose another one.')],
      'tables-rejoined': ['forbidden', t('The tables are back together, so this didn’t count.')],
      'no-table-yet': ['forbidden', t('Choose your table first.')],
      'other-table': ['forbidden', t('That was for another table, so it didn’t count.')],
      'sits-elsewhere': ['conflict', t('They’re at another table now.')],
      'table-in-use': ['conflict', t('A table that you’d remove is discussing a topic. Let it finish first.')],
      'topic-elsewhere': ['conflict', t('Another table is already discussing this topic.')],

      'not-discussing': ['conflict', t('Start the discussion first, then start a topic.')],
      'topic-in-progress': ['conflict', t('Finish the current topic first.')],
      'moved-on': ['conflict', t('The board had already moved on, so this didn’t count.')],
      'no-current-topic': ['conflict', t('No topic is being discussed. Start one first.')],
      'time-is-up': ['conflict', t('Time’s up. Add more time, or go to the next topic.')],
      'time-not-up': ['conflict', t('There’s still time on the timer. Wait until it’s up, or add a minute.')],
      paused: ['conflict', t('The timer is already paused.')],
      'not-paused': ['conflict', t('The timer is already running.')],
      'timebox-too-long': ['invalid', t('That would put more than an hour on the timer. Add less.')],
      'timebox-too-short': ['invalid', t('There isn’t that much time left. Start the thumb vote instead.')],
      'no-outcome': ['conflict', t('There’s no countdown to stop.')],
      'hand-is-up': ['conflict', t('This hand is already up.')],
      'hand-is-down': ['conflict', t('This hand isn’t up.')],
      'no-round': ['conflict', t('No thumb vote is open. One starts when time is up.')],

      'not-time-yet': ['conflict', t('Time isn’t up yet.')],
      'timebox-gone': ['conflict', t('The timer was paused, extended, or stopped in the meantime.')],
    }) as const satisfies Record<string, readonly [FailureKind, string]>,
)

export type RefusalCode = keyof ReturnType<typeof refusalMessages>

export function refuse(code: RefusalCode): Result<never> {
  const [kind, message] = refusalMessages()[code]
  return fail(kind, code, message)
}
