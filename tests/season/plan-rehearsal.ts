import * as fc from 'fast-check'
import { inOrder, type Plan } from '#tests/season/plan'
import { rsvpToNext } from '#tests/season/steps-empty-seat'
import * as board from '#tests/season/steps-rehearsal'
import { meetingStarts } from '#tests/season/steps-time'
import { organizerName } from '#tests/season/users'
import { names } from '#tests/season/world'

const [writer, listener, absent, asking] = names

const preparation = inOrder(
  ...[writer, listener, absent].map(rsvpToNext),
  ...[writer, writer, absent].map(board.propose),
  board.vote(writer, 0),
  board.vote(absent, 0),
  board.vote(writer, 1),
)

/** The favorite gets a takeaway and is parked. Closing finishes the second topic. A published takeaway is taken back for another. */
const discussion = (name: string, takeaway: string, rating: number) =>
  inOrder(
    board.command(organizerName, { type: 'set-phase', phase: 'discussing' }),
    board.startFavorite,
    board.onlyListen(listener),
    board.addTakeaway(name, takeaway),
    board.skipTopic,
    board.command(organizerName, { type: 'set-phase', phase: 'closed' }),
    board.rate(name, rating),
    board.command(name, { type: 'set-takeaway', text: 'Guess less' }),
    board.publishDraft,
    board.expectAllTaken,
    board.command(name, { type: 'remove-takeaway' }),
    board.command(name, { type: 'set-takeaway', text: 'Measure first' }),
    board.expectReplaced('Guess less', 'Measure first'),
  )

const rehearsal = inOrder(
  discussion(absent, 'Only trying', 1),
  board.askForNotes(asking),
  board.command(organizerName, { type: 'drop-topic', topicId: null }),
  board.unpublish,
  board.startOver,
  board.sendRehearsalNote(absent),
)

/** The same evening, with or without a rehearsal that publishes its notes. */
export const eveningPlans = ({ isRehearsed }: { isRehearsed: boolean }): fc.Arbitrary<Plan> =>
  fc.record({
    settings: fc.constant({ mode: 'online', repeat: 'weekly' }),
    titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
    steps: inOrder(
      preparation,
      isRehearsed ? rehearsal : board.askForNotes(asking),
      meetingStarts,
      discussion(writer, 'Every alert needs an owner', 5),
    ),
  })
