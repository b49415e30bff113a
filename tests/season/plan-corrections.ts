import * as fc from 'fast-check'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest } from '#tests/season/step'
import * as steps from '#tests/season/steps-corrections'
import { becomeRegular } from '#tests/season/steps-empty-seat'
import { askForNotes, unpublish } from '#tests/season/steps-rehearsal'
import { meetingEnds, meetingStarts } from '#tests/season/steps-time'
import { saveTopicAgainAfterCut } from '#tests/season/steps-topic-edits'
import { names } from '#tests/season/world'

const [regular, asking, renamed, leaving] = names

/**
 * Notes are corrected and unpublished within the ten minutes after publishing. Then a guest's details change, a moderator
 * cancels, and another deletes their account.
 */
export const correctionPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'online', repeat: 'weekly', questions: 'Do you need captions?' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    steps.rsvpWithAnswer(regular, 'captions'),
    becomeRegular(regular),
    meetingStarts,
    atLatest(
      inOrder(
        meetingEnds,
        steps.publishFromReview('Ours closes in May'),
        askForNotes(asking),
        steps.saveAgainAfterCut,
        saveTopicAgainAfterCut,
        steps.correct('Ours may close'),
        unpublish,
        steps.expectMailsAfter(15, 0),
        steps.publishFromReview('Some are closing'),
        steps.correct('Keep in touch'),
        steps.expectMailsAfter(6, 0),
        steps.expectMailsAfter(2, 2),
      ),
    ),
    steps.expectEarlierAnswer(regular, 'captions'),
    steps.correctName(renamed, `${renamed} Costa`),
    steps.bounce(renamed),
    steps.confirmWithNewName(renamed, `${renamed} Lima`),
    steps.cancelAsModerator(asking),
    steps.stopModerating(asking),
    steps.deleteAccountAsModerator(leaving),
  ),
})
