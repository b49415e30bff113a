import type { ReactNode } from 'react'
import { Select, TextInput } from '#components/ui/field.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import {
  type Answer,
  answerTo,
  hasCurrentOrFormerText,
  type Question,
  questionSlots,
} from '#domains/events/rules-rsvp-questions'
import type { Draft } from '#lib/http/form-drafts'
import { t } from '#lib/translation/t'

type QuestionFieldsProps = {
  questions: readonly Question[]
  answers?: readonly Answer[] | undefined
  /** A regular's answers for another date, which fill the fields until they save. */
  earlierAnswers?: readonly Answer[] | undefined
  scope?: string
  draft?: Draft | null
}

export function QuestionFields({
  questions,
  answers = [],
  earlierAnswers = [],
  scope,
  draft = null,
}: QuestionFieldsProps): ReactNode {
  const toRemovedQuestions = answers.filter(
    (answer) => !questions.some((question) => hasCurrentOrFormerText(question, answer.question)),
  )
  return (
    <>
      {questions.map((question, at) => (
        <QuestionField
          key={question.text}
          question={question}
          slot={at + 1}
          saved={answerTo(question, answers)}
          earlier={answerTo(question, earlierAnswers)}
          scope={scope}
          draft={draft}
        />
      ))}
      {toRemovedQuestions.map(({ question, answer }) => (
        <p key={question} className="text-fine text-muted wrap-anywhere">
          {tRich('Earlier, you answered {question} with {answer}.', {
            question: <q dir="auto">{question}</q>,
            answer: <q dir="auto">{answer}</q>,
          })}
        </p>
      ))}
    </>
  )
}

type QuestionFieldProps = {
  question: Question
  slot: number
  saved: Answer | undefined
  earlier: Answer | undefined
  scope: string | undefined
  draft: Draft | null
}

function hintOf({ question, saved, earlier }: QuestionFieldProps): string | undefined {
  if (earlier) return t('This is your earlier answer in this series.')
  if (!saved || saved.question === question.text) return undefined

  return t('When you answered, this read “{question}”', { question: saved.question })
}

function QuestionField(props: QuestionFieldProps): ReactNode {
  const { question, slot, saved, earlier, scope, draft } = props
  const { text, choices, required = false } = question
  // The organizer may have reordered the questions since the form was rejected, so find this one by its wording.
  const submittedSlot = questionSlots.find((each) => hasCurrentOrFormerText(question, draft?.values[`question${each}`]))
  const field = {
    ...{ scope, name: `answer${slot}`, label: <bdi>{text}</bdi>, optional: !required, required },
    hint: hintOf(props),
    defaultValue: (submittedSlot && draft?.values[`answer${submittedSlot}`]) ?? (saved ?? earlier)?.answer ?? '',
    errors: submittedSlot && draft?.failure?.fields?.[`answer${submittedSlot}`],
  }
  // Keep the guest's saved answer as an option even if it was removed, or saving the form would lose it.
  const options = saved && !choices.includes(saved.answer) ? [...choices, saved.answer] : choices
  return (
    <>
      <input type="hidden" name={`question${slot}`} value={text} />
      {choices.length === 0 ? (
        <TextInput {...field} />
      ) : (
        <Select {...field}>
          <option value="">{required ? t('Choose') : t('No answer')}</option>
          {options.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </Select>
      )}
    </>
  )
}
