'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { currentActor } from '#lib/auth/current'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { answerReport } from '#lib/people/reports/commands'
import { getReport } from '#lib/people/reports/queries'
import { reportAnswer } from '#lib/people/reports/schema'

/** Saves the note on a report, and closes or reopens it. */
export async function saveReport(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const answer = parse(reportAnswer, values)
  if (!answer.ok) return { failure: answer.failure, values }
  const actor = await currentActor()
  const done = await runAction(() => answerReport(actor, answer.value))
  // The timestamp gives each success its own URL, so that the page resets the form.
  if (done.ok) redirect(`${paths.organizeReports()}?done=saved&at=${Date.now()}`)
  const theirs = done.failure.code === 'edited-meanwhile' ? await getReport(actor, answer.value.id) : null
  if (!theirs) return { failure: done.failure, values }
  // The next save may replace the other organizer's note, since this one has seen it.
  const saved = `The report is ${theirs.closedAt ? 'closed' : 'open'}, and the saved note is ${theirs.note ? `“${theirs.note}”` : 'empty'}.`
  return {
    failure: { ...done.failure, fields: { note: [saved] } },
    values: { ...values, revision: String(theirs.revision) },
  }
}
