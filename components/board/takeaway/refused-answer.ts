import type { BoardState, RefusedText } from '#components/board/live/store.ts'
import type { Id } from '#domains/board/model/state'
import { wholeHour } from './topics-to-ask-about.ts'

/** The refused answer that is still in this question's field, since the closing round keeps a text until it is saved. */
export function refusedAnswerOf(state: BoardState, questionId: Id, draft = ''): RefusedText | undefined {
  const answersQuestion = ({ command }: RefusedText) =>
    questionId === wholeHour
      ? command.type === 'set-takeaway' && state.view.phase === 'closed'
      : command.type === 'add-topic-takeaway' && command.topicId === questionId && state.index.topics.has(questionId)

  return state.refusedTexts.find((refused) => refused.text === draft.trim() && answersQuestion(refused))
}
