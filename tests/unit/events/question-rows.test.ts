import { expect, it } from 'vitest'
import { questionsFromRows, questionsToFormRows } from '#domains/events/edit/rules-rsvp-questions'
import { checkRsvpAnswers, mergeEditedQuestions } from '#domains/events/rules-rsvp-questions'

it.each([
  '',
  'Allergies?',
  'Lunch? Yes | No [required]\nSize :: S | M',
  'Why? Tell us :: Fun? Maybe | Work',
  'What is std::vector?',
])('saves the rows of %j unchanged', (questions) =>
  expect(questionsFromRows(questionsToFormRows(questions))).toEqual({ ok: true, value: questions }),
)

it.each([
  ['Size', 'S', 'questionChoices2'],
  ['Size', 'S | M\nL', 'questionText2'],
])('refuses the row %j with the choices %j', (questionText2, questionChoices2, field) => {
  expect(questionsFromRows({ questionText2, questionType2: 'choice', questionChoices2 })).toHaveProperty([
    'failure',
    'fields',
    field,
  ])
})

it('needs an answer to a required question where a form asked it', () => {
  const questions = mergeEditedQuestions([], 'Company? [required]')
  const asked = { question1: 'Company?' }
  expect(checkRsvpAnswers(questions, asked, [], 'keeps')).toHaveProperty('failure.fields.answer1')
  expect(checkRsvpAnswers(questions, { ...asked, answer1: 'None' }).ok).toBe(true)
  expect(checkRsvpAnswers(questions, {}, [], 'keeps').ok).toBe(true)
})
