import { formatQuestion, parseQuestions, questionSlots } from '#domains/events/rules-rsvp-questions'
import { type Language, languageCodes, siteLanguage, testLanguage } from '#lib/language'
import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'

type Values = Readonly<Record<string, string>>

// Not translated: a saved question must be recognized in every language, whichever catalog is loaded.
const yesOrNo: Record<Language, readonly string[]> = {
  'en-US': ['Yes', 'No'],
  'en-GB': ['Yes', 'No'],
  'en-IN': ['Yes', 'No'],
  'en-AU': ['Yes', 'No'],
  'de-DE': ['Ja', 'Nein'],
  'es-ES': ['Sí', 'No'],
  'fr-FR': ['Oui', 'Non'],
  'pt-BR': ['Sim', 'Não'],
  [testLanguage]: ['Ναι', 'Όχι'],
}

const isYesOrNoIn = (language: Language, choices: readonly string[]) =>
  choices.join('|') === yesOrNo[language].join('|')
const isYesOrNo = (choices: readonly string[]) => languageCodes.some((language) => isYesOrNoIn(language, choices))

/** A yes/no question from before a change of language keeps its words, since guests' answers hold them. */
function choicesOfRow(type: string | undefined, typed: string[]): string[] {
  if (type === 'yes-no') return isYesOrNo(typed) ? typed : [...yesOrNo[siteLanguage()]]
  return type === 'choice' ? [...new Set(typed.filter(Boolean))] : []
}

export function questionsToFormRows(questions: string): Values {
  return Object.fromEntries(
    parseQuestions(questions).flatMap(({ text, choices, required }, at) => {
      const type = choices.length === 0 ? 'text' : isYesOrNo(choices) ? 'yes-no' : 'choice'
      const row = {
        Text: text,
        Type: type,
        Choices: isYesOrNoIn(siteLanguage(), choices) ? '' : choices.join('\n'),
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
    const choices = choicesOfRow(type, typed)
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
