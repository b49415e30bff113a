import { addsUnnamedTopic } from '#components/board/live/auto-join.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { checkAdmission } from '#domains/board/decide/people'
import { t, tIn } from '#lib/translation/t'

// Before the event, “Join” would read like signing up. So the dialog asks for a name, and its button says what follows.

export function joinPromptTitleOf(state: BoardState): string {
  const { view, viewer, joinFor } = state
  const joinTitle = joinFor?.type === 'vote' ? t('Join to vote') : t('Join to take part')
  if (!state.beforeMeeting || viewer.seat) return joinTitle

  const refused = checkAdmission(view, viewer.member === null, viewer)
  if (refused !== null && refused !== 'code-needed') return t('Who can take part')
  if (viewer.member) return t('Enter the board code')

  return namePromptOf(state).title
}

export function signInTitleOf({ me, view, joinFor }: BoardState): string {
  const wantsToVote = joinFor?.type === 'vote' || (me?.votesMoved && view.voting)

  return wantsToVote ? t('Sign in to vote') : t('Sign in to your seat')
}

export function joinButtonLabelOf(state: BoardState): string {
  return state.beforeMeeting ? namePromptOf(state).button : tIn('a board', 'Join')
}

function namePromptOf({ joinFor, view }: BoardState): { title: string; button: string } {
  if (joinFor?.type === 'vote') return { title: t('Add your name to vote'), button: tIn('verb', 'Vote') }

  // A topic without a name needs a second press, or the new name would give its author away.
  const proposes = joinFor?.type === 'propose' && !addsUnnamedTopic(joinFor, view)
  return proposes
    ? { title: t('Add your name to propose'), button: t('Propose') }
    : { title: t('Add your name'), button: t('Continue') }
}
