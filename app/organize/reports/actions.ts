'use server'

import { redirect } from 'next/navigation'
import { runForm } from '#app/run-form'
import type { FormState } from '#components/organize/form-state.ts'
import { paths } from '#lib/paths'
import { getReport, saveReportNoteAndStatus } from '#lib/people/conduct-reports'
import { reportAnswer } from '#lib/people/schema-conduct-reports'

/** Saves the note on a report, and closes or reopens it. */
export async function saveReport(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, reportAnswer, {
    command: saveReportNoteAndStatus,
    // The timestamp gives each success its own URL, so that the page resets the form.
    done: () => redirect(`${paths.organizeReports()}?done=saved&at=${Date.now()}`),
    stale: async (actor, { id }) => {
      const theirs = await getReport(actor, id)
      if (!theirs) return null
      const saved = `The report is ${theirs.closedAt ? 'closed' : 'open'}, and the saved note is ${theirs.note ? `“${theirs.note}”` : 'empty'}.`
      return { fields: { note: [saved] }, values: { revision: String(theirs.revision) } }
    },
  })
}
