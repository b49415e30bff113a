import type { Answer, WrittenQuestion } from '#domains/events/rules-rsvp-questions'

/** Whether a guest has answered for this date, or cleared their answers. */
export function hasSavedAnswers({ answers, answeredAt }: { answers: unknown; answeredAt: Date | null }): boolean {
  return answeredAt !== null || (Array.isArray(answers) && answers.length > 0)
}

/** What a guest saved for one date, and what that date asked. */
export type SavedAnswers = { questions: readonly WrittenQuestion[]; answers: readonly Answer[] }

/**
 * For each question, the answer of the latest date that asked exactly those words, where a blank hides older answers.
 * Then the latest date's other answers. Each keeps the wording that the guest read.
 * @param saved - latest first
 */
export function latestAnswersTo(questions: readonly WrittenQuestion[], saved: readonly SavedAnswers[]): Answer[] {
  const toSameWords = questions.flatMap(({ text }) => {
    const answerOn = (date: SavedAnswers) => date.answers.find(({ question }) => question === text)
    const latest = saved.find((date) => answerOn(date) || date.questions.some((asked) => asked.text === text))
    return (latest && answerOn(latest)) ?? []
  })

  return [...new Set([...toSameWords, ...(saved[0]?.answers ?? [])])]
}

/** Whether a form asks exactly the question of this answer, and still allows it. */
export function fitsForm(questions: readonly WrittenQuestion[], { question, answer }: Answer): boolean {
  return questions.some(({ text, choices }) => text === question && (choices.length === 0 || choices.includes(answer)))
}
