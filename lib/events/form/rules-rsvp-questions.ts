import { formatQuestion, parseQuestions, questionSlots } from '#lib/events/rules-rsvp-questions'
import { perLanguage } from '#lib/language'
import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'

type Values = Readonly<Record<string, string>>

const yesOrNo = perLanguage(() => [t('Yes'), t('No')])

export function questionsToFormRows(questions: string): Values {
  return Object.fromEntries(
    parseQuestions(questions).flatMap(({ text, choices, required }, at) => {
      const type = choices.length === 0 ? 'text' : choices.join('|') === yesOrNo().join('|') ? 'yes-no' : 'choice'
      const row = {
        Text: text,
        Type: type,
        Choices: type === 'choice' ? choices.join('\n') : '',
        Required: required ? 'yes' : 'no',
      }
      return Object.entries(row).map(([name, value]) => [`question${name}${at + 1}`, value])
    }),
  )
}

/** Converts the form's question rows to the stored text, one question per line. Blank rows are left out. */
export function questionsFromRows(values: Values): Result<string> {
  const lines: string[] = []
  for (const slot of questionSlots) {
    const text = values[`questionText${slot}`]?.trim()
    if (!text) continue
    const type = values[`questionType${slot}`]
    const typed = (values[`questionChoices${slot}`] ?? '').split('\n').map((line) => line.trim())
    const choices = type === 'choice' ? [...new Set(typed.filter(Boolean))] : type === 'yes-no' ? yesOrNo() : []
    if (type === 'choice' && choices.length < 2)
      return wrongField(`questionChoices${slot}`, t('Enter at least two choices, one per line.'))
    const line = formatQuestion({
      text,
      choices,
      ...(values[`questionRequired${slot}`] === 'yes' && { required: true }),
    })
    const [read] = parseQuestions(line)
    if (
      read?.text !== text ||
      read.choices.join('\n') !== choices.join('\n') ||
      (choices.length === 0 && text.includes('|'))
    )
      return wrongField(
        `questionText${slot}`,
        t('Write this question and its choices without “|”, “::”, and “[required]”.'),
      )
    lines.push(line)
  }
  return ok(lines.join('\n'))
}
