'use server'

import { refresh } from 'next/cache'
import { redirect } from 'next/navigation'
import type { FormState } from '#components/organize/form-state.ts'
import { runAction } from '#lib/http/run-server-action'
import { paths } from '#lib/paths'
import { hideSetupChecklist } from '#lib/sample/setup-checklist'

export async function hideChecklist(): Promise<FormState> {
  const hidden = await runAction(hideSetupChecklist)
  if (!hidden.ok) return { failure: hidden.failure, values: {} }
  refresh()
  redirect(paths.organize())
}
