import * as fc from 'fast-check'
import { atLatest, atUpcoming, type Step, weighted } from '#tests/season/step'
import * as accounts from '#tests/season/steps-accounts'
import * as board from '#tests/season/steps-board'
import * as breaks from '#tests/season/steps-breaks'
import { changeDefaults } from '#tests/season/steps-defaults'
import * as door from '#tests/season/steps-door'
import * as following from '#tests/season/steps-following'
import * as goingBack from '#tests/season/steps-going-back'
import * as guests from '#tests/season/steps-guests'
import * as invitations from '#tests/season/steps-invitations'
import * as leftOpen from '#tests/season/steps-left-open'
import * as library from '#tests/season/steps-library'
import * as links from '#tests/season/steps-links'
import * as meetings from '#tests/season/steps-meetings'
import * as membersOnly from '#tests/season/steps-members-only'
import * as messages from '#tests/season/steps-messages'
import * as notes from '#tests/season/steps-notes'
import * as oneVoter from '#tests/season/steps-one-voter'
import * as organizer from '#tests/season/steps-organizer'
import * as people from '#tests/season/steps-people'
import * as regulars from '#tests/season/steps-regulars'
import * as series from '#tests/season/steps-series'
import * as shownNames from '#tests/season/steps-shown-names'
import * as stranger from '#tests/season/steps-stranger'
import * as talks from '#tests/season/steps-talks'
import * as time from '#tests/season/steps-time'
import { typedText } from '#tests/support/text/typed-text'

// The order of steps. Evenly random ones would rarely fill a waitlist on the last day, or restore what was canceled, so a
// season is made of episodes with random steps inside.

type Steps = fc.Arbitrary<Step | Step[]>

export const inOrder = (...parts: Steps[]) => fc.tuple(...parts).map((steps) => steps.flat())
const maybe = (steps: Steps) => fc.oneof(steps, inOrder())

const anything = weighted(
  [6, guests.anyStep],
  [7, organizer.anyEventStep],
  [4, organizer.anyPeopleStep],
  [1, invitations.anyStep],
  [1, shownNames.anyStep],
  [1, time.wait],
)

const episode = fc.oneof(
  { weight: 5, arbitrary: inOrder(anything, anything, anything) },
  { weight: 2, arbitrary: inOrder(organizer.cancel, anything, anything, organizer.restore) },
  {
    weight: 2,
    arbitrary: inOrder(time.stopWorker, anything, anything, anything, fc.oneof(time.startWorker, time.outage)),
  },
  { weight: 1, arbitrary: inOrder(guests.leaveList, maybe(organizer.tidySubscribers), anything, organizer.message) },
)

const mostly = (steps: Steps) => fc.oneof({ weight: 3, arbitrary: steps }, { weight: 1, arbitrary: inOrder() })
const rarely = (steps: Steps) => fc.oneof({ weight: 1, arbitrary: steps }, { weight: 3, arbitrary: inOrder() })

const beforeMeeting = inOrder(
  mostly(meetings.appointModerator),
  mostly(meetings.appointNoteTaker),
  mostly(board.tighten),
  board.proposeByRsvp,
  board.anyOpenStep,
  fc.oneof(board.strangerJoins, board.lookAtBoard),
  fc.oneof(accounts.useForwarded, links.acceptOnLaptop),
  mostly(inOrder(links.openTopics, maybe(links.proposeWithSeat), links.voteOnBoth)),
  maybe(fc.oneof(links.openOthersTopics, stranger.takesSeat)),
  rarely(
    inOrder(
      board.startVotingEarly,
      board.vote,
      rarely(inOrder(board.discussEarly, board.listenOnBoard)),
      board.strangerJoins,
      board.note,
    ),
  ),
)

/** The minutes between the opening of Join and the start. */
const arrival = inOrder(
  links.joinOnLaptop,
  maybe(links.joinOnLaptop),
  maybe(links.joinAsSomeoneElse),
  fc.oneof(board.joinBoard, board.vote, links.openTopics),
  rarely(door.checkGuestIn),
  maybe(meetings.cancelAfterTakingPart),
  rarely(inOrder(guests.changeAddress, stranger.opensAllLinks)),
  rarely(inOrder(fc.oneof(meetings.postpone, meetings.delay), atUpcoming(guests.giveUpSeat))),
)

/** Topics arrive between the organizer's look at an invitation and its sending. */
const slowInvitation = inOrder(time.stopWorker, organizer.announce, board.propose, time.startWorker)
const missedInvitation = inOrder(invitations.leaveUninvited, organizer.announce, invitations.subscribeLate)

const cantMakeIt = inOrder(
  invitations.decline,
  maybe(fc.oneof(organizer.message, organizer.move, organizer.anyEventStep)),
  rarely(invitations.undoDecline),
)

/** The organizer may press twice, or people answer and propose while the message is queued. */
const topicsMessage = fc.oneof(
  inOrder(invitations.sendTopics, maybe(invitations.sendTopics)),
  inOrder(
    time.stopWorker,
    invitations.sendTopics,
    fc.oneof(links.acceptOnLaptop, invitations.decline, board.propose),
    time.startWorker,
  ),
)

const earlyClose = inOrder(
  board.close,
  fc.oneof(organizer.announce, guests.saveSeat, anything),
  mostly(fc.oneof(board.undo, board.reopen)),
)

const meeting = inOrder(
  rarely(notes.save),
  board.joinBoard,
  mostly(board.listenOnBoard),
  mostly(inOrder(door.checkGuestIn, maybe(door.addByName), maybe(door.addByAddress))),
  board.propose,
  board.propose,
  board.vote,
  maybe(fc.oneof(links.voteOnBoth, links.proposeWithSeat)),
  maybe(fc.oneof(stranger.pressesJoin, stranger.takesSeat)),
  maybe(board.changeName),
  maybe(inOrder(board.takeOver, rarely(board.tighten), mostly(board.actingSetsPrivacy), maybe(board.actingUndoes))),
  rarely(board.loosen),
  maybe(inOrder(board.split, mostly(board.nameTable), board.sit)),
  maybe(board.useRealThumbs),
  mostly(board.discuss),
  board.note,
  board.nextTopic,
  board.note,
  fc.oneof(board.anyOpenStep, board.anyOpenStep, accounts.guestSignsIn),
)

/** What a site that is wrong about the end would still accept. */
const tooLate = fc.oneof(guests.rsvp, guests.saveSeat, guests.giveUpSeat, organizer.announce, organizer.move)

const closedMeeting = inOrder(
  board.close,
  board.takeaway,
  board.rate,
  maybe(accounts.guestSignsIn),
  maybe(links.handOnLaptop),
  mostly(board.hide),
  mostly(board.drop),
  board.anyClosedStep,
  mostly(accounts.confirmGuest),
  rarely(inOrder(board.reopen, board.anyOpenStep, board.close)),
  mostly(board.takeBack),
  mostly(board.takeaway),
  maybe(tooLate),
  mostly(notes.save),
  maybe(notes.askForNotes),
  fc.oneof(inOrder(notes.publish, time.meetingEnds), inOrder(time.meetingEnds, mostly(notes.publish))),
  notes.rateByLink,
)

const unclosedMeeting = inOrder(
  time.meetingJustEnds,
  board.strangerJoins,
  board.anyOpenStep,
  maybe(inOrder(board.takeOver, board.actingSetsPrivacy)),
  notes.importNotes,
  maybe(tooLate),
)

const movedMeeting = inOrder(
  board.close,
  meetings.moveAfterClose,
  atUpcoming(anything),
  mostly(atUpcoming(fc.oneof(board.undo, board.reopen))),
)

const ending = fc.oneof(
  { weight: 5, arbitrary: closedMeeting },
  { weight: 3, arbitrary: unclosedMeeting },
  { weight: 2, arbitrary: movedMeeting },
)

const oneEvent = inOrder(
  fc.oneof(
    { weight: 2, arbitrary: maybe(inOrder(organizer.announce, anything)) },
    { weight: 1, arbitrary: slowInvitation },
    { weight: 1, arbitrary: missedInvitation },
  ),
  mostly(shownNames.anyStep),
  guests.rush,
  mostly(cantMakeIt),
  rarely(invitations.declineWithRsvp),
  mostly(fc.oneof(guests.setRegular, series.book, series.bookAndUndo)),
  maybe(organizer.giveRole),
  mostly(inOrder(talks.addTalk, talks.addTalk, rarely(talks.declineTalk))),
  rarely(series.tighten),
  beforeMeeting,
  maybe(fc.oneof(series.loosen, inOrder(series.tighten, series.loosen))),
  maybe(invitations.acceptTopics),
  organizer.approve,
  episode,
  fc.oneof({ weight: 4, arbitrary: episode }, { weight: 1, arbitrary: earlyClose }),
  time.lastDay,
  mostly(topicsMessage),
  guests.giveUpSeat,
  episode,
  time.joinOpens,
  atLatest(arrival),
  time.meetingStarts,
  atLatest(inOrder(meeting, ending, stranger.opensAllLinks, rarely(stranger.takesSeat), maybe(meetings.copy))),
)

const fullRoom = inOrder(
  organizer.shrinkRoom,
  guests.rush,
  maybe(inOrder(time.lastDay, guests.giveUpSeat)),
  guests.joinOnlineInstead,
  anything,
  guests.giveUpSeat,
)

/** Seats change hands after a message to those who had one. */
const laterGuest = inOrder(
  time.startWorker,
  guests.rush,
  messages.writeToSeated,
  guests.giveUpSeat,
  messages.takeOff,
  messages.scheduleAndDelete,
  messages.writeToSeated,
  maybe(organizer.move),
)

const forgottenBoard = inOrder(
  time.startWorker,
  time.meetingStarts,
  atLatest(
    inOrder(
      board.propose,
      board.propose,
      board.discuss,
      board.voteAgain,
      board.undo,
      board.note,
      board.reword,
      leftOpen.forget,
      board.topicTakeaway,
      board.takeBackAnswer,
      board.anyClosedStep,
      fc.oneof(board.reopen, board.undo),
      fc.oneof(leftOpen.forget, leftOpen.closeForNotes),
    ),
  ),
)

/** People come after the planned end. Once the meeting is over, only taking back its closing revives it. */
const longMeeting = inOrder(
  organizer.publish,
  guests.rush,
  time.meetingStarts,
  atLatest(
    inOrder(
      notes.save,
      board.propose,
      board.discuss,
      board.note,
      leftOpen.runOver,
      guests.saveSeat,
      links.joinOnLaptop,
      board.joinBoard,
      fc.oneof(inOrder(board.close, fc.oneof(board.reopen, board.undo)), notes.publish, time.meetingJustEnds),
      board.strangerJoins,
      tooLate,
    ),
  ),
)

/** The moderator presses each button too early. */
const hastyMeeting = inOrder(
  organizer.publish,
  time.meetingStarts,
  atLatest(inOrder(goingBack.startTooEarly, goingBack.skipTopic, goingBack.returnTopic, goingBack.closeTooEarly)),
)

/** Seats change hands shortly before the start, and someone waits in vain. */
const lateSeats = inOrder(
  time.startWorker,
  atLatest(inOrder(time.meetingEnds)),
  organizer.publish,
  organizer.leaveOneSeat,
  guests.rush,
  time.lastHours,
  guests.giveUpSeat,
  organizer.seatOverLimit,
  time.meetingStarts,
  atLatest(inOrder(guests.giveUpSeat, guests.saveSeat, time.meetingEnds, notes.save, notes.publish)),
)

/** How the series begins, and what happens then. */
export type Plan = { settings: { repeat: string }; titles: { series: string; single: string }; steps: Step[] }

export const plans: fc.Arbitrary<Plan> = fc.record({
  settings: fc
    .record({
      format: organizer.format,
      questions: organizer.questions,
      repeat: fc.constantFrom('weekly', 'second'),
      capacity: fc.integer({ min: 1, max: 3 }),
      approves: fc.constantFrom(false, false, false, true),
      inviteDays: fc.constantFrom(null, null, 2),
    })
    .map(({ format, ...others }) => ({ ...format, ...others })),
  steps: inOrder(
    organizer.setDoorCode,
    mostly(meetings.lookAndSkip),
    oneEvent,
    maybe(accounts.deleteAccount),
    organizer.publish,
    oneEvent,
    maybe(accounts.deleteAccount),
    people.addSomeone,
    people.stepDown,
    organizer.announce,
    series.limitAdmission,
    series.admitAnyone,
    atLatest(inOrder(library.addLinkFromNotes, library.tidyLibrary)),
    membersOnly.closeForAMoment,
    fullRoom,
    laterGuest,
    forgottenBoard,
    longMeeting,
    inOrder(breaks.takeBreak, breaks.resume, breaks.didNotHappen, breaks.fallSilent),
    inOrder(breaks.resume, following.stopOneSeries, series.meetTwiceAMonth, breaks.planBreak, breaks.resume),
    inOrder(time.startWorker, organizer.publish, messages.writeOnSmallPlan, changeDefaults),
    hastyMeeting,
    inOrder(time.startWorker, organizer.publish, oneVoter.moveVotes, board.vote),
    inOrder(
      time.meetingStarts,
      atLatest(inOrder(board.propose, leftOpen.holdOnPaper, board.vote, board.strangerJoins)),
    ),
    lateSeats,
    inOrder(time.startWorker, guests.rush, series.meetWeekly),
    inOrder(time.startWorker, regulars.unsubscribeAndUndo, regulars.endByOrganizer),
  ),
  // The invariants tell the events in an email apart by their titles, so those of a series end in a number.
  titles: fc.record({ series: typedText(110).map((title) => `${title} #1`), single: typedText(120) }),
})
