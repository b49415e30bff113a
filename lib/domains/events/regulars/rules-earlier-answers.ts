import { type Answer, answerTo, hasCurrentOrFormerText, type Question } from '#domains/events/rules-rsvp-questions'

/** Whether a guest has answered for this date, or cleared their answers. */
export function hasSavedAnswers({ answers, answeredAt }: { answers: unknown; answeredAt: Date | null }): boolean {
  return answeredAt !== null || (Array.isArray(answers) && answers.length > 0)
}

/** What a guest saved for one date, and what that date asked. */
export type SavedAnswers = { questions: readonly Question[]; answers: readonly Answer[] }

/**
 * For each question, the answer of the latest date that asked it. A blank there hides older answers, and a choice that
 * no longer exists is left out.
 * @param saved - latest first
 */
export function latestAnswersTo(questions: readonly Question[], saved: readonly SavedAnswers[]): Answer[] {
  return questions.flatMap((question) => {
    const isSame = (other: Question) =>
      [other.text, ...other.formerTexts].some((text) => hasCurrentOrFormerText(question, text))
    const latest = saved.find((date) => date.questions.some((other) => !other.withdrawn && isSame(other)))
    const asked = latest?.questions.find(isSame)
    const given = latest && asked && answerTo(asked, latest.answers)

    const isStillPossible = given && (question.choices.length === 0 || question.choices.includes(given.answer))
    return isStillPossible ? [{ question: question.text, answer: given.answer }] : []
  })
}
