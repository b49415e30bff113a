import { type FailureKind, fail, type Result } from '#lib/result'

/** Every reason for which a board refuses a command. Codes are stable; texts may change. */
export const REFUSALS = {
  'not-admitted': ['forbidden', 'Join this board first. Then you can take part.'],
  'join-first': [
    'conflict',
    'Join the board first, then propose your anonymous topic. Doing both at once would show that it’s yours.',
  ],
  'removed-from-board': ['forbidden', 'A moderator removed you from this board. You can still follow along.'],
  'did-not-take-part': ['forbidden', 'This event is over. Only people who took part can do that.'],
  'board-locked': ['forbidden', 'The moderator locked this board, so no one new can join. You can still follow along.'],
  'rsvps-only': ['forbidden', 'Only people with a seat can join this board. RSVP first.'],
  'not-approved': ['forbidden', 'You need an approved RSVP to add topics.'],
  'wrong-code': ['forbidden', 'That code doesn’t work here. Check it, or ask the moderator.'],
  'code-needed': ['forbidden', 'You need a code to join this board. Ask the moderator for it.'],
  'guests-not-allowed': ['forbidden', 'Only members can join this board. Sign in first.'],
  'too-many-guests': ['conflict', 'This board can’t take more guests. Sign in to join.'],
  'not-moderator': ['forbidden', 'Only a moderator can do that.'],
  'not-yours': ['forbidden', 'Only the person who wrote this can change it.'],
  'not-yourself': ['conflict', 'You can’t remove yourself. Ask another moderator.'],
  'guests-do-not-moderate': ['conflict', 'Guests can’t moderate. Ask them to sign in first.'],
  'not-running': ['conflict', 'The event hasn’t started yet.'],
  'moderator-is-here': ['conflict', 'A moderator was here less than a minute ago. Ask them, or wait a minute.'],
  'not-for-deputies': ['forbidden', 'Acting moderators can’t choose other moderators, or reopen the board.'],
  'name-hidden': ['conflict', 'A moderator has hidden your name. Ask them to restore it, then change it.'],
  'stays-private': [
    'forbidden',
    'Acting moderators can’t make this event less private. Ask an organizer or one of its moderators.',
  ],
  'guests-only': ['conflict', 'You’re signed in. Change your name in your settings.'],
  'deputy-gone': ['conflict', 'Someone else is moderating now.'],
  'moderates-already': ['conflict', 'They’re already a moderator on this board.'],
  'does-not-moderate': ['conflict', 'No one made them a moderator on this board.'],
  'not-removed': ['conflict', 'No one removed them from this board.'],
  'locked-already': ['conflict', 'Someone else just did that.'],
  'not-the-last-act': ['conflict', 'Something else has happened since. You can only undo the last change.'],
  'changed-since': ['conflict', 'The board has changed since, so you can’t undo this anymore.'],
  'board-closed': ['conflict', 'This board is closed. You can’t change it anymore.'],
  'id-taken': ['conflict', 'Someone else already uses this ID. Reload the page and try again.'],
  'not-a-guest': ['conflict', 'This guest has already joined as another member.'],

  'no-such-topic': ['not-found', 'This topic is no longer on the board.'],
  'no-such-earlier-topic': ['not-found', 'This topic from an earlier event is no longer available.'],
  'taken-already': ['conflict', 'Someone else already brought this topic back.'],
  'no-such-line': ['not-found', 'This note is no longer on the board.'],
  'no-such-participant': ['not-found', 'This person is no longer on the board.'],
  'too-many-topics': ['conflict', 'You’ve proposed as many topics as one person can.'],
  'too-many-lines': ['conflict', 'You’ve added as many notes as one person can.'],
  'board-full': ['conflict', 'This board is full. A moderator can make room by removing topics.'],
  'full-for-guests': [
    'conflict',
    'This board can’t take more from guests. Sign in to continue, or ask a moderator to make room.',
  ],
  'not-proposing': ['conflict', 'You can’t propose topics right now.'],
  'topic-not-open': ['conflict', 'This topic isn’t waiting to be discussed anymore, so you can’t do that.'],

  'introduced-already': ['conflict', 'Someone has already offered to introduce this topic.'],
  'not-readable-yet': ['conflict', 'Topics are hidden until voting starts. You can offer to introduce them then.'],
  'not-introduced': ['conflict', 'No one has offered to introduce this topic.'],

  'hidden-by-moderator': ['conflict', 'A moderator hid this, so you can’t change it.'],

  'not-parked': ['conflict', 'This topic isn’t parked.'],
  'not-closed': ['conflict', 'You can do that once the board is closed.'],
  'rating-over': ['conflict', 'The board closed more than a week ago, so you can’t rate the event anymore.'],
  'closing-round-over': ['conflict', 'The board closed more than a day ago, so the closing round is over.'],
  'did-not-stay': ['conflict', 'You can only carry over or drop topics that weren’t discussed.'],
  'dropped-already': ['conflict', 'There’s nothing left to drop.'],
  'carried-already': ['conflict', 'There’s nothing left to carry over.'],

  'not-merged': ['conflict', 'This topic isn’t merged with another one.'],
  'holds-others': ['conflict', 'Other topics are merged into this one. Merge the other way around.'],
  'same-topic': ['conflict', 'You can’t merge a topic with itself.'],

  'own-topic': ['conflict', 'You can’t vote for your own topic on this board.'],
  'votes-cast': ['conflict', 'People have already voted. Press “Reset votes” first, then change this.'],
  'votes-spent': [
    'conflict',
    'Someone has used more votes than that. Press “Reset votes” first, then lower the limit.',
  ],
  'too-many-paper-votes': ['conflict', 'That’s more votes than these people have. Count again, or add people.'],
  'not-choosing': ['conflict', 'This timer is for proposing and voting. Topics have their own.'],
  'no-clock': ['conflict', 'No timer is running.'],
  'not-voting': ['conflict', 'Voting isn’t open right now.'],
  'no-votes-left': ['conflict', 'You’re out of votes. Take one back to use it here.'],
  'already-voted': ['conflict', 'You’ve already voted for this topic.'],
  'no-such-vote': ['conflict', 'You have no vote on this topic to take back.'],

  'no-such-table': ['not-found', 'There’s no table with that number anymore. Choose another one.'],
  'no-table-yet': ['forbidden', 'Choose your table first.'],
  'other-table': ['forbidden', 'That was for another table, so it didn’t count.'],
  'sits-elsewhere': ['conflict', 'They’re at another table now.'],
  'table-in-use': ['conflict', 'A table that you’d remove is discussing a topic. Let it finish first.'],
  'topic-elsewhere': ['conflict', 'Another table is already discussing this topic.'],

  'not-discussing': ['conflict', 'Start the discussion first, then start a topic.'],
  'topic-in-progress': ['conflict', 'Finish the current topic first.'],
  'moved-on': ['conflict', 'The board had already moved on, so this didn’t count.'],
  'no-current-topic': ['conflict', 'No topic is being discussed. Start one first.'],
  'time-is-up': ['conflict', 'Time’s up. Add more time, or go to the next topic.'],
  'time-not-up': ['conflict', 'There’s still time on the timer. Wait until it’s up, or add a minute.'],
  paused: ['conflict', 'The timer is already paused.'],
  'not-paused': ['conflict', 'The timer is already running.'],
  'timebox-too-long': ['invalid', 'That would put more than an hour on the timer. Add less.'],
  'timebox-too-short': ['invalid', 'There isn’t that much time left. Start the thumb vote instead.'],
  'no-outcome': ['conflict', 'There’s no countdown to stop.'],
  'hand-is-up': ['conflict', 'This hand is already up.'],
  'hand-is-down': ['conflict', 'This hand isn’t up.'],
  'no-round': ['conflict', 'No thumb vote is open. One starts when time is up.'],

  'not-time-yet': ['conflict', 'Time isn’t up yet.'],
  'timebox-gone': ['conflict', 'The timer was paused, extended, or stopped in the meantime.'],
} as const satisfies Record<string, readonly [FailureKind, string]>

export type RefusalCode = keyof typeof REFUSALS

export function refuse(code: RefusalCode): Result<never> {
  const [kind, message] = REFUSALS[code]
  return fail(kind, code, message)
}
