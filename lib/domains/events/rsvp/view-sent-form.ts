import { type Answer, answersToFormFields, type Question } from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'

/** What a visitor typed into the RSVP form. */
export type SentRsvpForm = {
  name: string
  email: string
  topic: string
  mode: SeatMode | null
  plusOnes: number
  /** Null if the form showed no questions. */
  answers: Answer[] | null
  subscribe: boolean
}

/** The values of the form's fields, to show it filled in again. */
export function fieldValuesOf(form: SentRsvpForm, questions: readonly Question[]): Record<string, string> {
  const answerFields = Object.entries(answersToFormFields(questions, form.answers ?? []))

  return {
    name: form.name,
    email: form.email,
    topic: form.topic,
    mode: form.mode ?? '',
    plusOnes: String(form.plusOnes),
    subscribe: form.subscribe ? 'on' : '',
    ...Object.fromEntries(answerFields.map(([field, value]) => [field, value ?? ''])),
  }
}
