import type { Cells } from '#tests/support/roles/roles'

/**
 * What is on the board before the command: a topic and a note of the sender (`mine`, `myLine`, by participant `me`), and of
 * a guest (`theirs`, `theirLine`, by `somebody`). `timeboxId` belongs to `theirs` while it is discussed.
 */
export type Scene = {
  timeboxId: string
  mine: string
  theirs: string
  myLine: string
  theirLine: string
  somebody: string
  me: string
}

/** The state of the board: a phase, or the topic `theirs` is being discussed (`topic`), paused, or out of time (`up`), or was when the board closed. */
export type Stage =
  'closed' | 'collecting' | 'voting' | 'discussing' | 'topic' | 'paused' | 'up' | 'closed during topic'

type Row = { cells: Cells; on?: Stage; send?: (scene: Scene) => Record<string, unknown> }

//                   visitor    guest  attendee member elsewhere moderator organizer
const participants = 'not-joined 200    200      200    200       200       200'
const moderators = 'not-joined not-moderator not-moderator not-moderator not-moderator 200 200'
const authors = '   not-joined not-yours not-yours not-yours not-yours 200 200'
const strictly = '  not-joined not-yours not-yours not-yours not-yours not-yours not-yours'

const refusing = (code: string) => `not-joined not-moderator not-moderator not-moderator not-moderator ${code} ${code}`
const down = 'hand-is-down'

const aTimebox = ({ timeboxId }: Scene) => ({ timeboxId })

const line = { kind: 'note', text: 'Said.' }

/** Every board command. Those that depend on ownership appear twice, for `mine` and `theirs`. */
export const commandRows: Readonly<Record<string, Row>> = {
  propose: { cells: participants, send: () => ({ title: 'Tea' }) },
  // Needs topics from earlier events: tested in `carry.test`.
  'carry-in': {
    cells: `not-joined ${'no-such-earlier-topic '.repeat(6)}`,
    send: ({ mine, theirs }) => ({ fromBoardId: mine, fromTopicId: theirs }),
  },
  'edit-topic mine': { cells: participants, send: ({ mine }) => ({ topicId: mine, title: 'Tee' }) },
  'edit-topic theirs': { cells: strictly, send: ({ theirs }) => ({ topicId: theirs, title: 'Tee' }) },
  'withdraw-topic mine': { cells: participants, send: ({ mine }) => ({ topicId: mine }) },
  'withdraw-topic theirs': { cells: strictly, send: ({ theirs }) => ({ topicId: theirs }) },
  'remove-topic': { cells: moderators, send: ({ theirs }) => ({ topicId: theirs }) },
  'offer-intro': { cells: participants, send: ({ theirs }) => ({ topicId: theirs }) },
  'withdraw-intro': {
    cells: `not-joined ${'not-introduced '.repeat(6)}`,
    send: ({ theirs }) => ({ topicId: theirs }),
  },
  vote: { cells: participants, on: 'voting', send: ({ theirs }) => ({ topicId: theirs }) },
  unvote: {
    cells: 'not-joined no-such-vote no-such-vote no-such-vote no-such-vote no-such-vote no-such-vote',
    on: 'voting',
    send: ({ theirs }) => ({ topicId: theirs }),
  },
  'set-done': { cells: participants, on: 'voting', send: () => ({ done: true }) },
  'fresh-ballots': { cells: moderators },
  'set-paper-voters': { cells: moderators, on: 'voting', send: () => ({ count: 3 }) },
  'set-paper-votes': { cells: moderators, on: 'voting', send: ({ theirs }) => ({ topicId: theirs, votes: 0 }) },
  'park-topic': { cells: moderators, send: ({ theirs }) => ({ topicId: theirs }) },
  'unpark-topic': { cells: refusing('not-parked'), send: ({ theirs }) => ({ topicId: theirs }) },
  'return-topic': { cells: refusing('not-finished'), send: ({ theirs }) => ({ topicId: theirs }) },
  'move-topic': { cells: moderators, send: ({ mine, theirs }) => ({ topicId: theirs, beforeId: mine }) },
  'merge-topics': { cells: moderators, send: ({ mine, theirs }) => ({ topicId: theirs, intoId: mine }) },
  'unmerge-topic': { cells: refusing('not-merged'), send: ({ theirs }) => ({ topicId: theirs }) },
  'start-clock': { cells: moderators, send: () => ({ seconds: 60 }) },
  'stop-clock': { cells: refusing('no-clock'), send: ({ mine }) => ({ clockId: mine }) },
  'change-settings': { cells: moderators, send: () => ({ settings: { votesEach: 5 } }) },
  'lock-board': { cells: moderators },
  'unlock-board': { cells: refusing('locked-already') },
  'renew-code': { cells: moderators },
  // Needs an RSVP, and a minute without a moderator: tested in `stand-in.test`.
  'take-over': {
    cells: 'not-joined guests-do-not-moderate rsvps-only rsvps-only rsvps-only moderates-already moderates-already',
    on: 'voting',
  },
  undo: { cells: refusing('not-the-last-act'), send: ({ mine }) => ({ actId: mine }) },
  'set-phase': { cells: moderators, send: () => ({ phase: 'voting' }) },
  reopen: { cells: moderators, on: 'closed' },
  'start-over': { cells: moderators, on: 'closed' },
  'change-name': { cells: `not-joined 200 ${'guests-only '.repeat(5)}`, send: () => ({ name: 'Johnny' }) },
  'set-tables': { cells: moderators, send: () => ({ count: 2 }) },
  // Who may run a table of a split room: tested in `tables.test`.
  sit: { cells: `not-joined ${'no-such-table '.repeat(6)}`, send: () => ({ table: 1 }) },
  'name-table': { cells: refusing('no-such-table'), send: () => ({ table: 1, name: 'Online' }) },
  'start-topic': { cells: moderators, on: 'discussing', send: ({ mine }) => ({ topicId: mine }) },
  'pause-timebox': { cells: moderators, on: 'topic', send: aTimebox },
  'resume-timebox': { cells: moderators, on: 'paused', send: aTimebox },
  'extend-timebox': { cells: moderators, on: 'topic', send: ({ timeboxId }) => ({ timeboxId, seconds: 60 }) },
  'end-timebox': { cells: moderators, on: 'topic', send: aTimebox },
  'hold-outcome': { cells: refusing('no-outcome'), on: 'topic', send: aTimebox },
  'raise-hand mine': {
    cells: participants,
    on: 'topic',
    send: ({ me, theirs }) => ({ topicId: theirs, participantId: me }),
  },
  'raise-hand theirs': {
    cells: moderators,
    on: 'topic',
    send: ({ somebody, theirs }) => ({ topicId: theirs, participantId: somebody }),
  },
  'lower-hand mine': {
    cells: `not-joined ${down} ${down} ${down} ${down} ${down} ${down}`,
    on: 'topic',
    send: ({ me, theirs }) => ({ topicId: theirs, participantId: me }),
  },
  'lower-hand theirs': {
    cells: refusing(down),
    on: 'topic',
    send: ({ somebody, theirs }) => ({ topicId: theirs, participantId: somebody }),
  },
  'call-on': {
    cells: moderators,
    on: 'topic',
    send: ({ somebody, theirs }) => ({ topicId: theirs, participantId: somebody }),
  },
  'continue-topic': { cells: moderators, on: 'up', send: aTimebox },
  'finish-topic': { cells: moderators, on: 'topic', send: aTimebox },
  'next-topic': { cells: moderators, on: 'topic', send: ({ timeboxId, mine }) => ({ timeboxId, topicId: mine }) },
  thumb: { cells: participants, on: 'up', send: ({ timeboxId }) => ({ timeboxId, value: 'up' }) },
  'add-line': { cells: participants, on: 'discussing', send: ({ theirs }) => ({ topicId: theirs, ...line }) },
  'edit-line mine': { cells: participants, on: 'discussing', send: ({ myLine }) => ({ lineId: myLine, ...line }) },
  'edit-line theirs': { cells: strictly, on: 'discussing', send: ({ theirLine }) => ({ lineId: theirLine, ...line }) },
  'remove-line mine': { cells: participants, on: 'discussing', send: ({ myLine }) => ({ lineId: myLine }) },
  'remove-line theirs': { cells: authors, on: 'discussing', send: ({ theirLine }) => ({ lineId: theirLine }) },
  // Readers need a live meeting: tested in `onlookers.test`.
  'let-in': {
    cells: `not-joined ${'onlooker '.repeat(4)} 200 200`,
    send: ({ somebody }) => ({ participantIds: [somebody] }),
  },
  'turn-down': { cells: moderators, send: ({ somebody }) => ({ participantIds: [somebody] }) },
  'remove-participant': { cells: moderators, send: ({ somebody }) => ({ participantId: somebody }) },
  'readmit-participant': { cells: refusing('not-removed'), send: ({ somebody }) => ({ participantId: somebody }) },
  'make-moderator': {
    cells: refusing('guests-do-not-moderate'),
    send: ({ somebody }) => ({ participantId: somebody }),
  },
  'end-moderator': { cells: refusing('does-not-moderate'), send: ({ somebody }) => ({ participantId: somebody }) },
  rate: { cells: participants, on: 'closed', send: () => ({ value: 4 }) },
  'set-takeaway': { cells: participants, on: 'closed', send: () => ({ text: 'Brew it longer.' }) },
  'remove-takeaway': { cells: `not-joined ${'no-such-line '.repeat(6)}`, on: 'closed' },
  'add-topic-takeaway': {
    cells: participants,
    on: 'closed during topic',
    send: ({ theirs }) => ({ topicId: theirs, text: 'Brew it longer.' }),
  },
  'drop-topic': { cells: moderators, on: 'closed', send: ({ theirs }) => ({ topicId: theirs }) },
  'carry-topic': { cells: refusing('carried-already'), on: 'closed', send: ({ theirs }) => ({ topicId: theirs }) },
  hide: { cells: moderators, send: ({ theirs }) => ({ targetId: theirs, what: 'topic' }) },
  restore: { cells: moderators, send: ({ theirs }) => ({ targetId: theirs, what: 'topic' }) },
}
