import { isHiddenUntilVoting, type Stage, takenBackTitle } from '#domains/board/model/state'
import { hiddenText } from '#domains/board/view/hidden-texts'
import { secretText } from '#domains/board/view/secret-topics'
import { fail } from '#lib/result'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** How long after signing in a person may delete their account without signing in again. */
const recentSignInMinutes = 15

/** Whether the person signed in recently. An older session could be an unattended browser. */
export function isRecentSignIn(signedInAt: Date, now: Date): boolean {
  return now.getTime() - signedInAt.getTime() < recentSignInMinutes * minuteMs
}

export function recentSignInRequiredError(): ReturnType<typeof fail> {
  return fail(
    'forbidden',
    'sign-in-again',
    t('Sign in again first, so no one else can delete your account from a browser you left open.'),
  )
}

type Topic = {
  title: string
  status: string
  hidden: boolean
  takenBack: boolean
  carriedTopicId: string | null
  author: { personId: string | null }
  board: { stage: Stage; topicsHidden: boolean }
}

/**
 * Returns a function that gives a topic's title as it appears in a person's data export. The title of a hidden, removed
 * or still secret topic is shown only to its author.
 */
export function visibleTopicTitleFor(personId: string): (topic: Topic) => string {
  return ({ title, status, hidden, takenBack, author, carriedTopicId, board }) => {
    if (author.personId === personId) return title
    if (status === 'removed') return t('A topic that is no longer on the board')
    if (hidden) return hiddenText()
    return isHiddenUntilVoting({ stage: board.stage, settings: board }, { carried: carriedTopicId })
      ? secretText()
      : takenBack
        ? takenBackTitle()
        : title
  }
}
