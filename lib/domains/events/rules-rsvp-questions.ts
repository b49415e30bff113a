import { isCommonWord } from '#domains/search/rules-title-similarity'
import { wordsOf } from '#domains/search/rules-words'
import { fail, ok, type Result } from '#lib/result'
import { splitWords } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/** A question as an organizer wrote it. Without choices, guests answer in their own words. */
export type WrittenQuestion = { text: string; choices: string[]; required?: true }

/** A question of an event. Forms and answers identify it by its current or a former text, never by its position. */
export type Question = WrittenQuestion & { formerTexts: string[]; withdrawn: boolean }

/** A guest's answer, with the question's wording at the time they answered. */
export type Answer = { question: string; answer: string }

/** The numbers in the names of the form fields: `answer1` is the answer to `question1`. */
export const questionSlots = [1, 2, 3, 4, 5] as const
export type AnswerFields = {
  [Name in `${'answer' | 'question'}${(typeof questionSlots)[number]}`]?: string | undefined
}

const requiredMark = ' [required]'
const choicesMark = ' :: '

/**
 * Parses questions, one per line. Choices follow a question mark or two colons: "Lunch? Yes | No", "Size :: S | M". A
 * required question ends in "[required]".
 */
export function parseQuestions(text: string): WrittenQuestion[] {
  const lines = text.split('\n').map((line) => line.trim())
  return lines
    .filter(Boolean)
    .map((line) =>
      line.endsWith(requiredMark)
        ? { ...parseQuestion(line.slice(0, -requiredMark.length)), required: true }
        : parseQuestion(line),
    )
}

/** Formats a question as one line of the stored text. Neither its text nor its choices may contain "|". */
export function formatQuestion({ text, choices, required }: WrittenQuestion): string {
  const short = `${text} ${choices.join(' | ')}`.trimEnd()
  return (
    (parseQuestion(short).text === text ? short : text + choicesMark + choices.join(' | ')) +
    (required ? requiredMark : '')
  )
}

function parseQuestion(line: string): WrittenQuestion {
  const head = line.slice(0, Math.max(0, line.indexOf('|'))).trimEnd()
  const ends = [...head.matchAll(/[?？؟]+/g)].map((mark) => mark.index + mark[0].length)
  // Find where the question ends and its choices begin. This must work even if the first choice ends in a question
  // mark, or the question contains "|".
  const marked = head.lastIndexOf(choicesMark)
  const end = marked > 0 ? marked : (ends.findLast((at) => at < head.length) ?? ends[0] ?? line.indexOf('?') + 1)
  const choices = line.slice(marked > 0 ? end + choicesMark.length : end).split('|')
  if (end === 0 || choices.length < 2) return { text: line, choices: [] }
  return { text: line.slice(0, end), choices: [...new Set(choices.map((choice) => choice.trim()).filter(Boolean))] }
}

export function questionsErrorOf(text: string): string | null {
  const questions = parseQuestions(text)
  if (questions.length > questionSlots.length) return t('Ask up to {max} questions.', { max: questionSlots.length })
  const wrong = questions.find(({ text: asked, choices }) => choices.length === 0 && asked.includes('|'))
  if (wrong) return t('“{question}” needs a question mark before its choices.', { question: wrong.text.slice(0, 60) })
  return new Set(questions.map(({ text: asked }) => asked)).size < questions.length
    ? t('Ask each question once.')
    : null
}

/** All questions of an event: the current ones in order, then the withdrawn ones. */
export function questionsOf(event: { questions: string; questionList: unknown }): Question[] {
  return mergeEditedQuestions(event.questionList as Question[], event.questions)
}

/**
 * Merges the edited text of the questions into their saved list. Reworded questions keep their former texts, and
 * removed ones stay as withdrawn, so no answer loses its question.
 */
export function mergeEditedQuestions(before: readonly Question[], text: string): Question[] {
  const lines = parseQuestions(text)
  const origins = new Map<WrittenQuestion, Question>()
  const left = new Set(before)
  const pair = (isSame: (old: Question, line: WrittenQuestion) => boolean) => {
    const open = lines.filter((line) => !origins.has(line))
    const pairs = open.flatMap((line) => [...left].filter((old) => isSame(old, line)).map((old) => ({ old, line })))
    for (const { old, line } of pairs) {
      // Skip ambiguous matches: an edited line that fits two old questions, or an old question that fits two lines.
      if (pairs.filter((other) => other.old === old || other.line === line).length > 1) continue
      origins.set(line, old)
      left.delete(old)
    }
  }
  pair((old, line) => old.text === line.text)
  pair((old, line) => old.formerTexts.includes(line.text))
  pair((old, line) => !old.withdrawn && isRewording(old, line))
  const unused = (texts: string[]) => texts.filter((former) => !lines.some((line) => line.text === former))
  const asked = lines.map((line) => {
    const old = origins.get(line)
    return { ...line, formerTexts: old ? unused([...old.formerTexts, old.text]) : [], withdrawn: false }
  })
  return [...asked, ...[...left].map((old) => ({ ...old, formerTexts: unused(old.formerTexts), withdrawn: true }))]
}

/** A text's meaningful words, without the plural's ending, so that "allergy" matches "allergies". */
const keywordsOf = (text: string) =>
  splitWords(text)
    .flatMap(wordsOf)
    .filter((word) => !isCommonWord(word))
    .map((word) => word.replace(/(?:ies|[sy])$/, ''))

const englishQuestionWord = /\b(?:the|does|needs?|with|you|your|any|anything|what|which|how|coming|joining|staying)\b/i
const isNegative = (text: string) => /\b(?:no|not|never|without|mind|object)\b|n['’]t\b/i.test(text)

/**
 * Whether an edited line is the old question reworded. In doubt, returns false, so that no answer moves to another
 * question. Choices aren't compared, because unrelated questions often share them.
 */
function isRewording(old: WrittenQuestion, line: WrittenQuestion): boolean {
  if (isNegative(old.text) !== isNegative(line.text)) return false
  const [fewer = [], more = []] = [old, line].map(({ text }) => keywordsOf(text)).sort((a, b) => a.length - b.length)
  const shared = fewer.filter((word) => more.includes(word))
  if (shared.length === 0) return false
  // We know negations and small words only in English. Elsewhere, one added word can turn a yes into a no.
  const isEnglish = englishQuestionWord.test(`${old.text} ${line.text}`)
  if (!isEnglish) return shared.length === more.length
  return shared.length >= (old.choices.length + line.choices.length === 0 ? 0.5 : 1) * fewer.length
}

export function hasCurrentOrFormerText({ text, formerTexts }: Question, wording: string | undefined): boolean {
  return [text, ...formerTexts].some((one) => one === wording)
}

/** A guest's latest answer to a question, in any of its wordings. */
export function answerTo(question: Question, answers: readonly Answer[]): Answer | undefined {
  return answers.findLast((answer) => hasCurrentOrFormerText(question, answer.question))
}

/**
 * Validates a guest's submitted answers and merges them with the saved ones. An unchanged answer stays even if its
 * choice was removed. If no question texts are sent, answers are matched by position.
 * @param blank - what a blank field does to a saved answer
 */
export function checkRsvpAnswers(
  questions: readonly Question[],
  given: AnswerFields,
  saved: readonly Answer[] = [],
  blank: 'clears' | 'keeps' = 'clears',
): Result<Answer[]> {
  const asked = questions.filter(({ withdrawn }) => !withdrawn)
  let answers = [...saved]
  for (const slot of questionSlots) {
    const answer = given[`answer${slot}`]
    // A blank answer is there as undefined. One that was left out isn't there, and stays as it is.
    const read = given[`question${slot}`] || (`answer${slot}` in given ? asked[slot - 1]?.text : undefined)
    // Require an answer only if the form showed the question. Series regulars and added guests never see a form.
    const shown = asked.find((one) => hasCurrentOrFormerText(one, given[`question${slot}`]))
    if (!answer && shown?.required && (blank === 'clears' || !answerTo(shown, answers)))
      return invalidAnswer(slot, t('Please answer this question.'))
    if (!read || (!answer && blank === 'keeps')) continue
    const question = questions.find((one) => hasCurrentOrFormerText(one, read))
    if (!question) return invalidAnswer(slot, t('This event doesn’t ask that question.'))
    const before = answerTo(question, answers)
    if (answer === before?.answer) continue
    if (answer && question.choices.length > 0 && !question.choices.includes(answer))
      return invalidAnswer(slot, t('Choose one of the answers.'))
    answers = [...answers.filter((one) => one !== before), ...(answer ? [{ question: read, answer }] : [])]
  }
  const position = (answer: Answer) => asked.findIndex((question) => hasCurrentOrFormerText(question, answer.question))
  return ok(answers.toSorted((one, other) => position(one) - position(other)))
}

const invalidAnswer = (slot: number, message: string) =>
  fail('invalid', 'invalid', message, { fields: { [`answer${slot}`]: [message] } })

export function answersToFormFields(questions: readonly Question[], answers: readonly Answer[]): AnswerFields {
  const asked = questions.filter(({ withdrawn }) => !withdrawn)
  return Object.fromEntries(
    asked.flatMap((question, at) => [
      [`question${at + 1}`, question.text],
      [`answer${at + 1}`, answerTo(question, answers)?.answer],
    ]),
  )
}

/** Whether the submitted form showed the event's questions, even if the guest answered none. */
export function didFormShowQuestions(given: AnswerFields): boolean {
  return questionSlots.some((slot) => given[`question${slot}`] || given[`answer${slot}`])
}
